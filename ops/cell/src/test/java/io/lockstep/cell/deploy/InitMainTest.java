package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Principals;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.KnownProjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InitMainTest {
    @TempDir
    private Path directory;

    private Cli init(String options) {
        return Cli.run(new InitMain(), (directory + " " + options).split(" ", -1));
    }

    @Test
    void shouldPlaceProcessesSoThatAnyMachineMayFail() throws IOException {
        assertThat(init("--hosts 192.0.2.1,192.0.2.2,2001:db8::3 --operators alice")
                        .expect(0))
                .contains(
                        "192.0.2.1: member-0, gateway-1, edge",
                        "192.0.2.2: member-1, feed-2, gateway-2",
                        "[2001:db8::3]: member-2, venue, feed-1");

        final Deployment deployment = Deployment.load(directory.resolve("lockstep.conf"));
        assertThat(deployment.cellIdentity()).isNotZero();
        assertThat(deployment.createBefore()).isAfter(Instant.now());
        final Path secrets = directory.resolve("secrets");
        assertThat(Principals.read(secrets).names())
                .containsExactlyInAnyOrder(secrets.toFile().list((_, name) -> !name.equals(".gitignore")))
                .hasSize(11);
        assertThat(Principals.read(secrets.resolve("operator-alice")).names()).containsExactly("operator-alice");
    }

    @ParameterizedTest
    @CsvSource({"--name plain", "'--cells a,b'"})
    void shouldGiveThePaperVenueRealisticAccounting(String options) {
        init(options).expect(0);

        assertThat(Firm.load(directory.resolve("lockstep.conf")).cells())
                .map(cell -> ConfigFiles.load("venue", cell.file(), List.of()))
                .allMatch(venue -> venue.getBoolean("check-spot-balances")
                        && venue.getBoolean("spot-buy-fee-in-base")
                        && venue.getBoolean("restrictions.bybit-late-rejections"));
    }

    @ParameterizedTest
    @CsvSource({"--name plain", "'--cells a,b'", "'--hosts 10.0.0.1,10.0.0.2,10.0.0.3'"})
    void shouldFsyncEveryInput(String options) {
        init(options).expect(0);
        assertThat(Firm.load(directory.resolve("lockstep.conf")).cells())
                .map(cell ->
                        ConfigFiles.load("node", cell.file(), List.of("id=0")).getString("durability"))
                .containsOnly("forced");
    }

    @Test
    void shouldOverwriteNothing() throws IOException {
        init("--name first").expect(0);

        assertThat(init("--name second").expect(2)).contains("lockstep.conf already exists");
        assertThat(Deployment.load(directory.resolve("lockstep.conf")).name()).isEqualTo("first");
    }

    @Test
    void shouldTakeTheUsersCell() {
        final Path cell = Path.of(System.getProperty("lockstep.root", ".."), "ops/config/cell-spot-perp.conf");
        init("--cell " + cell).expect(0);

        assertThat(CellConfig.instruments(directory.resolve("lockstep.conf"))).isEqualTo(CellConfig.instruments(cell));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --hosts a,b           | one, three or five different machines
            --hosts a,a,b         | one, three or five different machines
            --hosts 10.0.0.1:9000 | without a port, but one is "10.0.0.1:9000"
            --operators ../x      | but one is "../x"
            --name Prod           | but is "Prod"
            --base-port 65500     | must be 1 to 65336
            --cell none.conf      | none.conf does not exist
            """)
    void shouldLeaveNothingAfterAMistake(String options, String message) {
        assertThat(init(options).expect(2)).contains(message);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldReplaceTheRemainsOfAKilledInitOnly() throws IOException {
        init("--name first").expect(0);
        Files.delete(directory.resolve("lockstep.conf"));
        assertThat(init("--name second").expect(2)).contains("secrets already exists");
        Files.createFile(directory.resolve("lockstep.init.conf"));
        init("--name second").expect(0);
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("lockstep.conf", "secrets");
    }

    @Test
    void shouldIgnoreSecretsAndDataButNeverTheProject() throws IOException {
        final Deployment cell = Cli.init(directory);
        Files.delete(directory.resolve("secrets/.gitignore"));
        GitIgnore.protect(cell);
        assertThat(List.of("secrets", "data"))
                .allSatisfy(name -> assertThat(directory.resolve(name + "/.gitignore"))
                        .content()
                        .endsWith("\n*\n"));
        GitIgnore.protect(Deployment.load(
                Files.writeString(cell.file(), "deployment.data-dir = \".\"", StandardOpenOption.APPEND)));
        assertThat(directory.resolve(".gitignore")).doesNotExist();
    }

    @Test
    void shouldAvoidThePortsOfAStoppedCell() throws IOException {
        final Deployment cell = Cli.init(directory);
        final List<Integer> ports = cell.processes().getFirst().ports();
        final KnownProjects known = new KnownProjects(directory.resolve("known"));
        known.add(cell.file());
        assertThat(known.freeShift(ports).orElseThrow()).isPositive();
        Files.delete(cell.file());
        assertThat(known.freeShift(ports)).hasValue(0);
    }
}
