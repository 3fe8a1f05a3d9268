package io.lockstep.cell.deploy.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.Health;
import io.lockstep.clusternode.peers.Profile;
import io.lockstep.codecs.Principals;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.status.ProcessInfo;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DoctorTest {
    @TempDir
    private Path directory;

    private Deployment deployment;

    @BeforeEach
    void init() throws IOException {
        deployment = Cli.init(directory);
    }

    private Cli doctor() {
        return Cli.run(new DoctorMain(), "--config", deployment.file().toString());
    }

    private static String text(Findings findings) {
        final List<String> lines = new ArrayList<>();
        findings.print(Findings.Level.WARN, lines::add);
        return String.join("\n", lines);
    }

    @Test
    void shouldReportPublicAddresses(@TempDir Path other) {
        Cli.run(new InitMain(), other.toString(), "--hosts=10.0.0.1,203.0.113.2,10.0.0.3")
                .expect(0);
        final Findings found = new Findings();

        new FileChecks(Deployment.load(other.resolve("lockstep.conf")), found).addresses();

        assertThat(found.all()).singleElement().asString().contains("WARN", "(203.0.113.2)", "--wireguard");
    }

    @Test
    void shouldAcceptANewDeployment() {
        assertThat(doctor().expect(0))
                .contains("OK    settings", "OK    secrets", "OK    ports", "Start them with lockstep up");
    }

    @Test
    void shouldReportAllProblemsAtOnce() throws IOException {
        Files.writeString(deployment.file(), "record.typo = 1\nnode.mtu = 5\n", StandardOpenOption.APPEND);
        Files.delete(directory.resolve("secrets/gateway-1"));
        Files.createFile(directory.resolve("data"));
        final int port = deployment.all(ProcessKind.MEMBER).get(1).address().port() + 3;

        try (DatagramSocket _ = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            assertThat(doctor().expect(1))
                    .contains(
                            "unknown settings [record.typo]",
                            "mtu must be a multiple of 32",
                            "has no secret for gateway-1",
                            "member-1 needs port " + port,
                            "cannot write to " + directory.resolve("data"));
        }
    }

    @Test
    void shouldRefuseASecretThatEveryUserCanRead() throws IOException {
        Files.setPosixFilePermissions(
                directory.resolve("secrets/reader"), PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(doctor().expect(1)).contains("chmod 600 " + directory.resolve("secrets/reader"));
    }

    @Test
    void shouldRecommendAFileForEachOperator() throws IOException {
        final Path shared = directory.resolve("principals");
        Principals.create(shared, List.of("member-0", "operator", "operator-2"));
        assertThat(doctor().expect(0)).doesNotContain("several operators");

        Files.writeString(
                deployment.file(), "deployment.secrets = \"file:" + shared + "\"\n", StandardOpenOption.APPEND);
        assertThat(doctor().expect(0)).contains("several operators");
    }

    @Test
    void shouldWarnOfSmallAndVolatileDisks() throws IOException {
        final Findings findings = new Findings();
        final MachineChecks checks = new MachineChecks(findings);
        checks.disk(directory, "tmpfs", 500L << 20, 100L << 30);
        checks.sharedMemory(directory.resolve("missing"));

        assertThat(text(findings))
                .contains("is lost at a reboot", "500 MB free, which allows only orders that reduce", "--shm-size");
    }

    @Test
    void shouldCompareWithTheRunningProcesses() throws IOException {
        final Map<String, String> settings =
                new TreeMap<>(SettingsFile.read(deployment.file()).checksums());
        settings.put("node", "another");
        final List<DeployedProcess> members = deployment.all(ProcessKind.MEMBER);
        final Health ready = new Health(Health.State.READY, List.of());
        final Profile foreign = new Profile(0, 2, true, 0, "forced", List.of(), List.of(), 0, List.of());
        final Findings findings = new Findings();
        final CellChecks checks = new CellChecks(
                deployment,
                List.of(
                        new CellChecks.Observation(
                                members.get(0), ready, new ProcessInfo("1", null, "", 0, settings), -700, foreign),
                        new CellChecks.Observation(
                                members.get(1), ready, new ProcessInfo("1", "c04bf2de", "", 0, settings), 99, null)),
                findings);

        checks.processes();
        checks.clocks(_ -> new Shell.Result(0, "yes"));
        checks.consistency(
                Principals.read(directory.resolve("secrets/operator")).all());

        assertThat(text(findings))
                .contains(
                        "member-1 on 127.0.0.1 responds over TCP, but not over UDP",
                        "FAIL  clocks         the clock of member-0 on 127.0.0.1 is 700 ms behind",
                        "member-0 on 127.0.0.1 was started with other settings in node",
                        "member-0 on 127.0.0.1 belongs to the cell 0000000000000002",
                        "member-0 on 127.0.0.1 does not accept this machine's secrets for operator",
                        "the versions [1, 1 (c04bf2de)]")
                .doesNotContain("clock of member-1");
    }

    @Test
    void shouldWarnOfAHeartbeatThatNoProcessSends() throws IOException {
        assertThat(doctor().expect(0)).doesNotContain("deployment.connectors");
        Files.writeString(
                deployment.file(),
                "connect.notify.heartbeat.url = \"http://127.0.0.1:1\"\n",
                StandardOpenOption.APPEND);
        assertThat(doctor().expect(0)).contains("add deployment.connectors");
    }

    private void append(String line) throws IOException {
        Files.writeString(deployment.file(), line + "\n", StandardOpenOption.APPEND);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cell.daily-loss | 1,000",
                "cell.daily-loss | 10%",
                "cell.max-exposure | 5k",
                "cell.btc.max-order-notional | -1",
                "cell.eth.max-position | 0,5"
            })
    void shouldRejectAnAmountButRestartACellThatHasRun(String path, String value) throws IOException {
        append(path + " = \"" + value + '"');
        assertThat(doctor().expect(1)).contains("but is \"" + value).doesNotContain("is valid");
        assertThat(Doctor.examine(deployment, false).hasFailure()).isTrue();
        Files.createDirectories(deployment.dataDir().resolve("node-0"));
        assertThat(Doctor.examine(deployment, false).hasFailure()).isFalse();
    }

    @Test
    void shouldAcceptAnyLetterCaseAndReportOverriddenLines() throws IOException {
        append(
                "deployment.strict = TRUE, cell.resume-next-day = True, node.retain.compress = OFF, cell.daily-loss = 5 USDT");
        assertThat(doctor().expect(0)).doesNotContain("no effect");
        append("cell { backstop = \"3%\" }");
        assertThat(doctor().expect(0)).contains("cell.backstop = 1% in line", "overrides it with 3%");
    }
}
