package io.lockstep.process.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Remote hosts are documentation addresses, to which these tests send nothing. */
final class DeploymentTest {
    private static final String FILE = """
            deployment {
              name = prod
              cell-identity = "00000000000000ab"
              members = ["192.0.2.1:21000", "127.0.0.1:21000", "192.0.2.3:21000"]
              gateways { 3 = "127.0.0.1:21110", 4 = "192.0.2.1:21110" }
              feeds { 1 = "127.0.0.1:21101", 2 = "127.0.0.1:21103" }
              paper-venue = "192.0.2.3:21100"
              edge = "192.0.2.1:21130"
              backup = "192.0.2.4:21030"
              zookeeper = "192.0.2.3:2181"
            }
            """;

    @TempDir
    private Path directory;

    private Path write(String more) throws IOException {
        return Files.writeString(directory.resolve("lockstep.conf"), FILE + more);
    }

    private String inDirectory(String path) {
        return directory.resolve(path).toString();
    }

    @Test
    void shouldGiveAMemberTheIdAndAddressOfItsMachine() throws IOException {
        final Config node = ConfigFiles.load("node", write("node.durability = forced"), List.of());

        assertThat(node.getInt("id")).isEqualTo(1);
        assertThat(node.getString("data-dir")).isEqualTo(inDirectory("data/node-1"));
        assertThat(node.getString("principals")).isEqualTo(inDirectory("secrets"));
        assertThat(node.getString("cell-identity")).isEqualTo("00000000000000ab");
        assertThat(node.getString("backup")).isEqualTo("192.0.2.4:21030");
        assertThat(node.getString("durability")).isEqualTo("forced");
        assertThat(ConfigFiles.loadFor(ProcessKind.BACKUP, write(""), List.of()).getString("http-host"))
                .isEqualTo("192.0.2.4");
    }

    @Test
    void shouldGiveAGatewayOnlyItsOwnSecret() throws IOException {
        final Config gateway =
                ConfigFiles.load("gateway", write("gateway.egress-host = ${?LOCKSTEP_UNDEFINED}"), List.of());

        assertThat(gateway.getString("principal")).isEqualTo("gateway-3");
        assertThat(gateway.getString("principals")).isEqualTo(inDirectory("secrets/gateway-3"));
        assertThat(gateway.getInt("source-id")).isEqualTo(30);
        assertThat(gateway.getString("kill-file")).isEqualTo(inDirectory("data/gateway-3/kill"));
        assertThat(gateway.getString("venue-url")).isEqualTo("http://192.0.2.3:21100");
        assertThat(gateway.getString("zookeeper")).isEqualTo("192.0.2.3:2181");
        assertThat(gateway.getInt("http-port")).isEqualTo(21_110);
    }

    @Test
    void shouldLetAGatewayStartTradingWithoutZooKeeper() throws IOException {
        assertThat(ConfigFiles.load("gateway", write(""), List.of("id=3")).getBoolean("election.preferred"))
                .isTrue();
        assertThat(ConfigFiles.load("gateway", write(""), List.of("id=4")).getBoolean("election.preferred"))
                .isFalse();
        final Path single = write("deployment { gateways = null, gateways { 3 = \"127.0.0.1:21110\" } }");
        assertThat(ConfigFiles.load("gateway", single, List.of()).getString("zookeeper"))
                .isEmpty();
    }

    @Test
    void shouldPreferTheSectionToDerivedValuesAndOptionsToBoth() throws IOException {
        final Path file = write("feed { http-host = \"0.0.0.0\", source = binance }");
        final Config feed = ConfigFiles.load("feed", file, List.of("source-id=2", "source=okx"));

        assertThat(feed.getString("http-host")).isEqualTo("0.0.0.0");
        assertThat(feed.getInt("http-port")).isEqualTo(21_103);
        assertThat(feed.getString("source")).isEqualTo("okx");
        assertThat(feed.getString("principal")).isEqualTo("feed-2");
    }

    @Test
    void shouldRequireAnIdThatIsListedAndUnambiguous() throws IOException {
        final Path file = write("");

        assertThatThrownBy(() -> ConfigFiles.load("feed", file, List.of()))
                .hasMessageContaining("2 entries for this machine: choose one of the ids [1, 2] with --id");
        assertThatThrownBy(() -> ConfigFiles.load("gateway", file, List.of("id=1")))
                .hasMessageContaining("has the ids [3, 4], but not 1");
    }

    @Test
    void shouldKeepAnEdgeWithoutTlsOnLoopback() throws IOException {
        assertThat(ConfigFiles.load("edge", write(""), List.of()).getString("host"))
                .isEqualTo("127.0.0.1");
        assertThat(ConfigFiles.load("edge", write("edge.certificate = a.pem"), List.of())
                        .getString("host"))
                .isEqualTo("192.0.2.1");
    }

    @Test
    void shouldUseTheOnlyOperatorWhoseSecretIsPresent() throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("secrets")).resolve("operator-alice"));
        final Path file = write("");

        assertThat(ConfigFiles.load("operator", file, List.of()).getString("principal"))
                .isEqualTo("operator-alice");
        assertThat(ConfigFiles.load("operator", file, List.of("principal=operator-2"))
                        .getString("principals"))
                .isEqualTo(inDirectory("secrets/operator-2"));
    }

    @Test
    void shouldPassASecretReferenceOn() throws IOException {
        assertThat(ConfigFiles.load("gateway", write("deployment.secrets = \"env:ALL\""), List.of())
                        .getString("principals"))
                .isEqualTo("env:ALL");
    }

    @Test
    void shouldNotFailForAnotherProcessesSection() throws IOException {
        final Path file = write("gateway { egress-host = ${LOCKSTEP_UNDEFINED}, typo = 1 }");

        assertThat(ConfigFiles.load("node", file, List.of()).getInt("id")).isEqualTo(1);
        assertThatThrownBy(() -> ConfigFiles.load("gateway", file, List.of())).hasMessageContaining("[gateway.typo]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes.durability = forced                          | unknown settings [nodes]
            deployment.gateway = "a:1"                         | unknown settings [deployment.gateway]
            deployment.name = "My Cell"                        | lower-case letters, digits and hyphens, but is "My Cell"
            deployment.members = ["a:1", "b:1"]                | odd number of addresses, usually 3, but lists 2
            deployment.members = ["a"]                         | deployment.members must be host:port
            deployment.members = ["0.0.0.0:1"]                 | the address at which other processes reach member-0
            deployment.members = ["a:65530"]                   | all ports of member-0 must be between 1 and 65535
            deployment.feeds.10 = "a:1"                        | must be 1 to 9, but one is "10"
            deployment.edge = "127.0.0.1:21009"                | member-1 and edge both use 127.0.0.1:21009
            deployment.create-before = tomorrow                | but is "tomorrow"
            include "cell-of-mine.conf"                        | includes "cell-of-mine.conf", which does not exist
            """)
    void shouldNameAMistake(String line, String message) throws IOException {
        final Path file = write(line);

        assertThatThrownBy(() -> ConfigFiles.load("node", file, List.of())).hasMessageContaining(message);
    }

    @Test
    void shouldResolveAnIncludeNextToAFileThatIsNamedWithoutDirectory() throws IOException {
        final Path common = Files.createTempFile(Path.of("target"), "common", ".conf");
        final Path bare = Files.createTempFile(Path.of(""), "operator", ".conf");
        try {
            Files.writeString(common, "members = [\"192.0.2.1:1\"]");
            Files.writeString(bare, "operator { include \"" + common + "\" }");

            assertThat(bare.getParent()).isNull();
            assertThat(ConfigFiles.load("operator", bare, List.of()).getStringList("members"))
                    .containsExactly("192.0.2.1:1");
        } finally {
            Files.delete(bare);
            Files.delete(common);
        }
    }

    @Test
    void shouldChecksumSettingsAndNotComments() throws IOException {
        final Map<String, String> plain =
                SettingsFile.read(write("node { mtu = 1344, idle = spin }")).checksums();

        assertThat(SettingsFile.read(write("# why\nnode.idle: spin\nnode.mtu: 1344"))
                        .checksums())
                .isEqualTo(plain);
        assertThat(SettingsFile.read(write("node { mtu = 1408, idle = spin }")).checksums())
                .containsEntry("deployment", plain.get("deployment"))
                .doesNotContainEntry("node", plain.get("node"));
    }

    @Test
    void shouldRunTheListedCalcProcesses() throws IOException {
        assertThat(ConfigFiles.load("calc", write(""), List.of()).getInt("http-port"))
                .isEqualTo(20150);

        final Path file = write("deployment.calc = [\"192.0.2.1:21150\", \"127.0.0.1:21151\"]");
        final Deployment deployment = Deployment.load(file);
        final DeployedProcess calc = deployment.local().getLast();

        assertThat(calc.name()).isEqualTo("calc-2");
        assertThat(deployment.arguments(calc))
                .containsExactly("calc", "--config", file.toString(), "--set", "http-port=21151");
        assertThat(ConfigFiles.load("calc", file, List.of()).getInt("http-port"))
                .isEqualTo(21151);
    }
}
