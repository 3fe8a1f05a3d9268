package io.lockstep.chaostests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import io.lockstep.cell.deploy.SafeDefaults;
import io.lockstep.codecs.Release;
import io.lockstep.firmrisk.RiskConfig;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.services.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** The chart without a cluster. The chaos scenario {@code kubernetes} installs it. */
@Tag("slow")
final class HelmChartTest {
    private static final Path OPS = Path.of(System.getProperty("lockstep.root", ".."), "ops");
    private static final Path CHART = OPS.resolve("helm/lockstep");
    private static final String ALL_COMPONENTS =
            "--values=" + OPS.resolveSibling("chaos-tests/kubernetes/all-components.yaml");
    private static final String LIVE = "--set=venueEnvironment=LIVE,tradeRealMoney=true";

    @TempDir
    private Path directory;

    /** Otherwise the tests that expect an exception would catch the one that skips them. */
    @BeforeEach
    void requireHelm() {
        Programs.require("helm");
    }

    @ParameterizedTest
    @FieldSource("io.lockstep.chaostests.kubernetes.ChartRelease#ENVIRONMENTS")
    void shouldLintAndGiveEveryProcessValidSettings(String environment) throws IOException {
        assertThat(helm("lint", environment, "--strict", ALL_COMPONENTS)).contains("0 chart(s) failed");

        final Path file = deploymentFile(environment, ALL_COMPONENTS);
        for (String process : List.of("venue", "edge", "connect", "offsite", "runner", "calc", "operator")) {
            assertThat(ConfigFiles.load(process, file, List.of()).isResolved()).isTrue();
        }
        assertThat(ConfigFiles.load("node", file, List.of("id=2")).getStringList("members"))
                .hasSize(3)
                .endsWith("lockstep-member-2.lockstep-member.trading.svc.cluster.local:20000");
        assertThat(ConfigFiles.load("feed", file, List.of("source-id=1")).getString("source"))
                .isEqualTo("http://lockstep-venue-0.lockstep-venue.trading.svc.cluster.local:20100");
    }

    @ParameterizedTest
    @CsvSource({"test", "dev", "staging"})
    void shouldTradeLiveOnlyInProduction(String environment) {
        assertThatThrownBy(() -> helm("template", environment, LIVE))
                .hasMessageContaining("LIVE requires stage prod, but stage is " + environment);
    }

    @Test
    void shouldDeriveAFeedAnAccountAndAPaperMarketForEachExchange() throws IOException {
        final Path values = Files.writeString(directory.resolve("exchanges.yaml"), """
                settings: |
                  cell.instruments = [{ id = 0, venue = BINANCE_USDM, symbol = BTCUSDT }, { id = 1, venue = BYBIT_LINEAR, symbol = BTCUSDT }]
                  cell.shards = [{ id = 0, account = 1, instrument = 0 }, { id = 1, account = 2, instrument = 1 }]
                """);
        final Path file = deploymentFile("dev", "--values=" + values);

        assertThat(ConfigFiles.load("feed", file, List.of("source-id=1")).getString("sources.bybit"))
                .startsWith("bybit:http://lockstep-venue-0.");
        assertThat(ConfigFiles.load("venue", file, List.of()).getObject("exchanges"))
                .containsKeys("binance", "bybit");
        assertThat(ConfigFiles.load("gateway", file, List.of("id=1")).getConfigList("accounts"))
                .extracting(each -> each.getInt("id") + " " + each.getString("venue"))
                .contains("1 BINANCE_USDM", "2 BYBIT_LINEAR");
        assertThat(ConfigFiles.load("feed", deploymentFile("prod", LIVE), List.of("source-id=1"))
                        .getString("sources.bybit"))
                .isEqualTo("bybit");
    }

    @Test
    void shouldPinTheVenueEnvironmentOnTheCommandLine() throws IOException {
        assertThat(helm("template", "dev", "--set=settings=gateway.venue-environment = LIVE"))
                .contains("--set=venue-environment=PAPER", "--set=live-without-flag=false")
                .contains("--set=venue-url=http://lockstep-venue-0.");
        assertThatThrownBy(() -> helm("template", "dev", "--set=settings=gateway.hosts.okx.testnet.orders = live"))
                .hasMessageContaining("only stage prod may change the testnet endpoints");
    }

    @Test
    void shouldGiveTheRiskServiceTheVenueOfTheGateways() throws IOException {
        final String risk = "--set=risk.enabled=true,settings=gateway.venue-environment = LIVE";
        final Path paper = deploymentFile("dev", risk);

        assertThat(RiskConfig.load(paper, List.of("id=2")).httpPort()).isEqualTo(20_180);
        assertThat(ConfigFiles.load("risk", paper, List.of("id=2")).getString("principal"))
                .isEqualTo("risk-1");
        final Path testnet = deploymentFile("dev", risk + ",venueEnvironment=TESTNET");
        assertThatThrownBy(() -> RiskConfig.load(testnet, List.of("id=2"))).hasMessageContaining("TESTNET");
    }

    @Test
    void shouldRequireAKafkaLoginForOrders() throws IOException {
        final Path file =
                deploymentFile("prod", "--set=connect.kafka=broker:9092,settings=connect.kafka.orders.enabled = true");
        assertThat(ConfigFiles.load("connect", file, List.of()).getBoolean("kafka.orders.require-authentication"))
                .isTrue();
    }

    @Test
    void shouldGiveTheBackupsRoleToRestoringMembers() throws IOException {
        assertThat(helm(
                        "template",
                        "prod",
                        ALL_COMPONENTS,
                        "--set=offsite.restore=true,backup.serviceAccountAnnotations.role=s3"))
                .containsOnlyOnce("annotations: {\"role\":\"s3\"}");
    }

    @Test
    void shouldAllowEgressToTheServersThatTheValuesName() throws IOException {
        assertThat(helm("template", "prod", ALL_COMPONENTS, "--show-only=templates/network-policies.yaml"))
                .contains("port: 2181", "port: 4318", "port: 9000");
    }

    @Test
    void shouldRunNoMemberAndCreateNoCellDuringARestore() throws IOException {
        assertThat(helm("template", "prod", ALL_COMPONENTS, "--set=offsite.restore=true"))
                .containsOnlyOnce("kind: StatefulSet")
                .contains("args: [restore, --id", "secretName: s3", "create-before = \"\"")
                .doesNotContain("--replace-if-empty", "kind: Job");
    }

    @Test
    void shouldStartNeitherThePaperVenueNorAStrategyWhenLive() throws IOException {
        assertThat(helm("template", "prod", LIVE))
                .contains("--set=venue-environment=LIVE")
                .doesNotContain("venue-simulator", "kind: Job");

        final Path file = deploymentFile("prod", LIVE);
        assertThat(ConfigFiles.load("cell", file, List.of()).getList("strategies"))
                .isEmpty();
        assertThat(ConfigFiles.load("feed", file, List.of("source-id=2")).getString("source"))
                .isEqualTo("binance");
    }

    @Test
    void shouldAllowEmptyMembersOnlyAtTheInstallation() throws IOException {
        assertThat(helm("template", "test")).containsPattern("create-before = \"20\\d\\d-");
        assertThat(helm("template", "test", "--is-upgrade")).contains("create-before = \"\"");
    }

    @Test
    void shouldReadEachComponentsPrincipalsFromVault() throws IOException {
        final String vault = "--set=secrets.vault.address=https://vault.example.com:8200,gateway.firstId=3";
        final Config gateway = ConfigFiles.load("gateway", deploymentFile("prod", vault), List.of("id=4"));

        assertThat(gateway.getString("principals")).isEqualTo("vault:secret/lockstep/gateway#principals");
        assertThat(gateway.getString("principal")).isEqualTo("gateway-1");
        assertThat(gateway.getString("vault.kubernetes.role")).isEqualTo("lockstep-gateway");
        assertThat(helm("template", "prod", vault)).contains("port: 8200").doesNotContain("secretName");
    }

    @Test
    void shouldGiveOnlyANewReleaseTheSafeDefaults() throws IOException {
        assertThat(CHART.resolve("files/safe-defaults.conf")).hasContent(SafeDefaults.text());
        assertThat(ConfigFiles.load("cell", deploymentFile("prod", LIVE), List.of())
                        .getString("backstop"))
                .isEqualTo("1%");
        assertThat(helm("template", "prod", "--is-upgrade")).doesNotContain("cell.backstop =");
        assertThat(helm("template", "prod", "--set=safeDefaults=false")).doesNotContain("cell.backstop =");
    }

    @Test
    void shouldRunTheDeploymentsBotsWithOnlyTheirPrincipals() throws IOException {
        final String bots = "--set=botsConfigMap=my-bots,runner.replicas=2";
        assertThat(ConfigFiles.load("runner", deploymentFile("prod", bots), List.of("id=2"))
                        .getString("principals"))
                .isEqualTo("/etc/lockstep/secrets/bots");
        assertThat(helm("template", "prod", bots))
                .contains("{key: bots, path: bots}", "configMap: {name: my-bots}")
                .doesNotContain("operator-bots", "--set=api-key");
    }

    @Test
    void shouldIncludeTheRulesAndDashboards() throws IOException {
        assertThat(helm(
                        "template",
                        "prod",
                        "--api-versions=monitoring.coreos.com/v1",
                        "--set=monitoring.runbookUrl=https://wiki.example.com"))
                .contains("kind: PodMonitor", "https://wiki.example.com/alerts.md#lockstepquorumlost")
                .contains("alert: LockstepErrorBudgetFastBurn", "lockstep-venues.json");
    }

    @ParameterizedTest
    @CsvSource({
        "cell.identity=, cell.identity is required",
        "cell.identity=1234567890123456, /cell/identity",
        "venueEnvironment=LIVE, tradeRealMoney",
        "member.replicas=5, /member",
        "gateway.volume=null, volume",
        "risk.replicas=4, /risk",
        "zone=3, zone",
        "zookeeper=no-port, /zookeeper",
        "offsite.restore=true, requires offsite.url",
        "runner.pythonImage=python, edge.tlsSecret",
        "calc.worker=/model.py, calc.pythonImage",
        "search.arguments={--json}, search.claim"
    })
    void shouldRejectInvalidValues(String value, String message) {
        assertThatThrownBy(() -> helm("template", "prod", "--set=" + value))
                .message()
                .containsPattern("(?s)Error: .*" + message);
    }

    @Test
    void shouldNameTheImageOfThisBuild() throws IOException {
        assertThat(helm("template", "test")).contains("image: \"lockstep:" + Release.VERSION + "\"");
        assertThat(Files.readString(OPS.resolve("compose/strategy.yaml")))
                .contains("lockstep:" + Release.VERSION + "}");
        assertThat(Files.readString(OPS.resolve("compose/compose.yaml"))).contains("lockstep:" + Release.VERSION + "}");
    }

    /** The file as the gateway's pod sees it. */
    private Path deploymentFile(String environment, String values) throws IOException {
        final String text = helm("template", environment, values, "--show-only=templates/config.yaml")
                .lines()
                .dropWhile(line -> !line.contains("lockstep.conf: |"))
                .skip(1)
                .takeWhile(line -> line.isBlank() || line.startsWith("    "))
                .collect(Collectors.joining("\n"));
        return Files.writeString(
                directory.resolve("lockstep.conf"),
                text.replace("${POD_IP}", "\"127.0.0.1\"").replace("${COMPONENT}", "gateway"));
    }

    private String helm(String action, String environment, String... options) throws IOException {
        final Path identity =
                Files.writeString(directory.resolve("cell.yaml"), "cell: {identity: \"00000000c0ffee01\"}");
        final List<String> command =
                new ArrayList<>(List.of(Programs.require("helm").toString(), action));
        if (action.equals("template")) {
            command.add("lockstep");
        }
        command.addAll(List.of(CHART.toString(), "--namespace=trading"));
        command.add("--values=" + CHART.resolve("values-" + environment + ".yaml") + "," + identity);
        command.addAll(List.of(options));
        return Programs.run(command, "");
    }
}
