package io.lockstep.gatewayegress.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Release;
import io.lockstep.process.CellOrigin;
import io.lockstep.process.RuntimeDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The launcher's part of {@code ./lockstep command kill}: which gateways it stops before the JVM starts, and what it leaves
 * behind. In place of the JVM a script notes what there is when it starts, and ends as it is told.
 */
final class KillFromLauncherTest {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();

    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    /** Nobody's: gateways that really run on this machine are others'. */
    private static final List<String> DEFAULT = List.of("cell.test:1", "cell.test:11", "cell.test:21");

    private static final List<String> OTHER = List.of("other.test:1", "other.test:11");

    private final List<RuntimeDirectory> announced = new ArrayList<>();

    @TempDir
    Path home;

    private String said = "";

    @BeforeEach
    void install() throws IOException {
        for (final String directory : List.of("ops/cli/target", "ops/config", "target", "jdk/bin", "a", "b")) {
            Files.createDirectories(home.resolve(directory));
        }
        for (final String file : List.of(
                "lockstep",
                "pom.xml",
                "ops/launcher/kill-switch.sh",
                "ops/launcher/jvm.sh",
                "ops/launcher/build.sh",
                "ops/cli/src/main/resources/io/lockstep/cli/commands.txt")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.copy(PROJECT.resolve(file), home.resolve(file));
        }
        final String settings = Files.readString(PROJECT.resolve("ops/config/operator.conf"));
        Files.writeString(
                home.resolve("ops/config/operator.conf"),
                settings.replaceFirst(
                        "(?m)^  members = .*", "  members = [\"" + String.join("\", \"", DEFAULT) + "\"]"));
        Files.createFile(home.resolve("target/.built"));
        Files.createFile(home.resolve("ops/cli/target/cli-" + Release.VERSION + ".jar"));
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        for (final String tool : List.of("java", "javac")) {
            Files.writeString(
                    home.resolve("jdk/bin/" + tool),
                    "#!/usr/bin/env bash\ncd '" + home + "' && ls -d [ab]/kill.d/* >seen 2>/dev/null\nexit $CODE\n");
            Files.setPosixFilePermissions(
                    home.resolve("jdk/bin/" + tool), PosixFilePermissions.fromString("rwx------"));
        }
        announce("a", DEFAULT);
        announce("b", OTHER);
    }

    private void announce(String gateway, List<String> members) throws IOException {
        final RuntimeDirectory runtime = new RuntimeDirectory("kill-test-" + gateway);
        announced.add(runtime);
        KillFiles.announce(
                runtime,
                members,
                home.resolve(gateway).resolve("kill"),
                "gateway-1",
                new CellOrigin(
                        gateway.repeat(16), home.resolve(gateway + ".conf").toString()));
    }

    @AfterEach
    void close() {
        announced.forEach(RuntimeDirectory::close);
    }

    /** @return the files that stopped gateways when the JVM started */
    private List<String> command(int code, String... arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of("bash", home.resolve("lockstep") + "", "command"));
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", home.resolve("jdk").toString());
        builder.environment().put("CODE", Integer.toString(code));
        builder.environment().put("TMPDIR", TEMPORARY.toString());
        Files.deleteIfExists(home.resolve("seen"));
        final Process process = builder.start();
        said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(said).isEqualTo(code);
        return Files.readAllLines(home.resolve("seen"));
    }

    private List<Path> left() throws IOException {
        try (var files = Files.walk(home)) {
            return files.filter(file -> file.toString().contains("/kill.d/")).toList();
        }
    }

    @Test
    void shouldStopTheCellsGatewaysUntilTheHaltIsInTheLog() throws Exception {
        assertThat(command(0, "kill")).containsExactly("a/kill.d/everything");
        assertThat(left()).isEmpty();
    }

    @Test
    void shouldLeaveThemStoppedWhereTheClusterDoesNotAnswer() throws Exception {
        assertThat(command(1, "--set", "timeout=1s", "kill", "--account", "7")).containsExactly("a/kill.d/account-7");
        assertThat(left()).containsExactly(home.resolve("a/kill.d/account-7"));
        assertThat(said).contains(home.resolve("a/kill.d/account-7").toString());
        command(0, "kill", "--account=7");
        assertThat(left()).isEmpty();
    }

    /** Then a gateway has its files among temporary ones, which it must share with whoever kills it. */
    @Test
    void shouldFindGatewaysWhereThereIsLittleSharedMemory() throws Exception {
        final Path runtime = Files.createTempDirectory(TEMPORARY, "lockstep-kill-test-");
        final Path announcement = runtime.resolve("kill-switch");
        try (RuntimeDirectory inMemory = announced.removeFirst()) {
            Files.move(inMemory.path().resolve("kill-switch"), announcement);
            assertThat(command(0, "kill")).containsExactly("a/kill.d/everything");
        } finally {
            Files.deleteIfExists(announcement);
            Files.delete(runtime);
        }
        assertThat(PROJECT.resolve("ops/package/systemd/lockstep-gateway@.service"))
                .content()
                .containsPattern("(?m)^ReadWritePaths=.* %T$")
                .doesNotContain("PrivateTmp=");
    }

    @Test
    void shouldStopTheCellThatIsMeant() throws Exception {
        assertThat(command(
                        0, "--set", "members=[\"other.test:1\",\"other.test:11\"]", "kill", "--shard=BTCUSDT.spot#0"))
                .containsExactly("b/kill.d/shard-BTCUSDT.spot#0");
        final Path file = Files.writeString(
                home.resolve("mine.conf"),
                "operator {\n members = [ # two\n  \"other.test:1\"\n  \"other.test:11\" ]\n}");
        assertThat(command(0, "--config", file.toString(), "kill")).containsExactly("b/kill.d/everything");
        Files.writeString(file, "operator.timeout = 3s");
        assertThat(command(0, "--config=" + file, "kill")).containsExactly("a/kill.d/everything");
    }

    @Test
    void shouldRecogniseTheCellByOneMemberInAnyOrderAndCase() throws Exception {
        assertThat(command(0, "--set", "members=[\"OTHER.test:11\",\"third.test:21\"]", "kill"))
                .containsExactly("b/kill.d/everything");
        assertThat(command(0, "--set", "members=[\"other.test:111\",\"her.test:1\"]", "kill"))
                .isEmpty();
    }

    @Test
    void shouldLeaveACellThatIsFoundByNameToTheJvm() throws Exception {
        assertThat(command(0, "--cell-name", "other", "kill")).isEmpty();
        assertThat(command(0, "--set", "cell-name=other", "kill")).isEmpty();
        final Path file = Files.writeString(home.resolve("mine.conf"), "operator { cell-name = \"other\" }");
        assertThat(command(0, "--config", file.toString(), "kill")).isEmpty();
        Files.writeString(file, "operator { cell-name = \"\", timeout = 3s }");
        assertThat(command(0, "--config", file.toString(), "kill")).containsExactly("a/kill.d/everything");
    }

    @Test
    void shouldStopNobodyWhereItIsNotSureWhatIsMeant() throws Exception {
        final Path file = Files.writeString(home.resolve("mine.conf"), "include \"other.conf\"");
        for (final List<String> arguments : List.of(
                List.of("kill", "--help"),
                List.of("kill", "--strategy", "1"),
                List.of("kill", "--shard", "../kill"),
                List.of("kill", "--shard", "1", "--account", "1"),
                List.of("--set", "members=other.test:1", "kill"),
                List.of("--config", file.toString(), "kill"),
                List.of("--config", home.resolve("none.conf").toString(), "kill"),
                List.of("--version", "kill"),
                List.of("cancel-all"),
                List.of("strategy", "stop", "kill"))) {
            assertThat(command(0, arguments.toArray(String[]::new)))
                    .as(arguments.toString())
                    .isEmpty();
        }
    }

    @Test
    void shouldSpareOnlyAGatewayWithAnotherIdentityAndFile() throws Exception {
        final String foreign = "deployment { cell-identity = \"" + "c".repeat(16) + "\" }";
        final Path other = Files.writeString(home.resolve("other.conf"), foreign);
        assertThat(command(0, "--config=" + other, "kill")).isEmpty();
        assertThat(command(0, "--config=" + other, "--set=members=[\"cell.test:1\"]", "kill"))
                .hasSize(1);
        assertThat(command(0, "--config=" + Files.writeString(home.resolve("a.conf"), foreign), "kill"))
                .hasSize(1);
        for (final String text : List.of(foreign.replace("cc", "aa"), "deployment { cell-identity = \"cc", "")) {
            assertThat(command(0, "--config=" + Files.writeString(other, text), "kill"))
                    .as(text)
                    .hasSize(1);
        }
        final Path announcement = announced.getFirst().path().resolve("kill-switch");
        Files.write(announcement, Files.readAllLines(announcement).subList(0, 3));
        assertThat(command(0, "--config=" + Files.writeString(other, foreign), "kill"))
                .as("an earlier release")
                .hasSize(1);
    }
}
