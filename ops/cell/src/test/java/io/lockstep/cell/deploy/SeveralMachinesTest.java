package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.deploy.trading.DeploymentEdit;
import io.lockstep.cell.deploy.tunnel.TunnelFiles;
import io.lockstep.cell.deploy.up.RejoinMain;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files that init, grow, rejoin and shrink write. No test connects to an address in them. */
final class SeveralMachinesTest {
    private static final String PUBLIC = "--hosts=198.51.100.1,198.51.100.2,2001:db8::3";

    @TempDir
    private Path directory;

    @Test
    void shouldWarnOfPublicAddressesWithACommandThatAddsTheTunnel() {
        assertThat(Cli.run(new InitMain(), directory.toString(), PUBLIC).expect(0))
                .contains("WARNING", "delete its log", "grow --wireguard");
        final List<String> names =
                deployment().processes().stream().map(DeployedProcess::name).toList();

        assertThat(Cli.run(new GrowMain(), config(), "--wireguard", PUBLIC).expect(0))
                .doesNotContain("WARNING");

        assertThat(deployment().hosts()).isEqualTo(TunnelFiles.addresses(3));
        assertThat(deployment().processes()).map(DeployedProcess::name).isEqualTo(names);
        assertThat(TunnelFiles.of(deployment())).isPresent();
    }

    @Test
    void shouldRefuseATunnelThatCannotWork() {
        assertThat(Cli.run(new InitMain(), directory.toString(), "--wireguard").expect(2))
                .contains("three or five");
        assertThat(Cli.run(new InitMain(), directory.toString(), "--wireguard", "--hosts=10.77.0.1,10.77.0.2,10.77.0.3")
                        .expect(2))
                .contains("tunnel's own network");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldRefuseToRejoinAsAnUnknownMachine() throws IOException {
        assertThat(Cli.run(new InitMain(), directory.toString(), "--wireguard", PUBLIC)
                        .expect(0))
                .doesNotContain("WARNING");

        assertThat(Cli.run(new RejoinMain(), config()).expect(2))
                .contains("none of these is an address of this machine");
        assertThat(Cli.run(new RejoinMain(), config(), "--machine=4").expect(2)).contains("must be 1 to 3");
        assertThat(Cli.run(new RejoinMain(), config(), "--machine=2").expect(2))
                .contains("198.51.100.2, so a survivor must confirm", "--from HOST:DIR");
        assertThat(Cli.run(new RejoinMain(), config(), "--hosts=198.51.100.1,127.0.0.1,198.51.100.2", "--machine=2")
                        .expect(2))
                .contains("198.51.100.2 was machine 2");
        assertThat(Cli.run(new RejoinMain(), config(), "--hosts=198.51.100.9").expect(2))
                .contains("all 3 machines");
        assertThat(Cli.run(new RejoinMain(), config(), "--hosts=198.51.100.9,198.51.100.1,198.51.100.2")
                        .expect(2))
                .contains("198.51.100.1 was machine 1");
        assertThat(Cli.run(new RejoinMain(), config(), "--hosts=198.51.100.1,198.51.100.2,127.0.0.1", "--machine=2")
                        .expect(2))
                .contains("has the address of machine 3", "--hosts was not saved");
        assertThat(TunnelFiles.of(deployment()).orElseThrow().endpoint(3)).contains("2001:db8::3");
        assertThat(Cli.run(new ShrinkMain(), config(), "--others-are-off").expect(2))
                .contains("exactly one member");
    }

    @ParameterizedTest
    @CsvSource({"1, gateway-1, feed-1", "2, gateway-2, feed-2", "3, gateway-1, feed-1"})
    void shouldKeepTheSurvivorsProcessesAndOneOfEachOtherKind(int survivor, String gateway, String feed)
            throws IOException {
        Cli.run(new InitMain(), directory.toString(), "--wireguard", PUBLIC).expect(0);
        final Set<String> lost = new HashSet<>(deployment().hosts());
        final Map<String, String> moves = lost.stream().collect(Collectors.toMap(host -> host, _ -> "127.0.0.1"));
        lost.remove(TunnelFiles.address(survivor));

        DeploymentEdit.replace(
                deployment().file(), Relocation.of(deployment(), moves, lost).text());

        assertThat(deployment().hosts()).containsExactly("127.0.0.1");
        assertThat(deployment().processes())
                .map(DeployedProcess::name)
                .containsExactly("member-0", "venue", feed, gateway, "edge");
    }

    private Deployment deployment() {
        return Deployment.load(directory.resolve("lockstep.conf"));
    }

    private String config() {
        return "--config=" + directory.resolve("lockstep.conf");
    }
}
