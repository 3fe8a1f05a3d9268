package io.lockstep.chaostests.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.deploy.up.ProcessMain;
import io.lockstep.connect.kafka.EventTopic;
import io.lockstep.offsite.RestoreMain;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.net.HttpClients;
import io.lockstep.services.Await;
import io.lockstep.services.KafkaServer;
import io.lockstep.services.Kcat;
import io.lockstep.services.MailpitServer;
import io.lockstep.services.MinioServer;
import io.lockstep.services.OtlpReceiver;
import io.lockstep.services.PostgresServer;
import io.lockstep.services.Server;
import io.lockstep.services.ValkeyServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cell with a jar, a supervised bot and all connectors loses every disk, and is restored from the off-site copy alone. */
@Tag("slow")
@Tag("long")
@SuppressWarnings("NullAway.Init")
final class DisasterDrillTest {
    /** It states its target with every bar, so it would buy again if its position were lost. */
    private static final String BOT = """
        from lockstep import Bot

        class Keeper(Bot):
            symbols = ["ETHUSDT"]
            timeframe = "1s"

            def on_bar(self, bar):
                self.target_position(bar.symbol, 0.04)
        """;

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @AutoClose
    private final MinioServer s3 = new MinioServer();

    @AutoClose
    private final KafkaServer kafka = new KafkaServer(false);

    @AutoClose
    private final PostgresServer postgres = new PostgresServer();

    @AutoClose
    private final ValkeyServer valkey = new ValkeyServer();

    @AutoClose
    private final MailpitServer mail = new MailpitServer();

    @AutoClose
    private final OtlpReceiver traces = new OtlpReceiver();

    @AutoClose
    private final HttpClient http = HttpClients.direct();

    @AutoClose
    private DeployedCell cell;

    DisasterDrillTest() throws IOException {}

    @Test
    @Timeout(900)
    void shouldRestoreTheWholeCellFromTheBucket() throws Exception {
        System.setProperty("aws.disableEc2Metadata", "true");
        for (final Server server : List.of(s3, kafka, postgres, valkey, mail)) {
            server.start();
        }
        cell = new DeployedCell(directory, "-Xmx512m", this::settings);
        trade();
        loseEverything();
        restore();

        cell.command("set hold size 0.05");
        cell.awaitShown("0\\.05 .*hold.*ARMED", "0\\.04 .*keeper", "keeper.*RUNNING");
        assertThat(cell.command("show")).doesNotContain("UNOWNED", "unassigned", "HALTED");
        awaitConnectors();
        assertThat(cell.filledOrders()).containsExactlyInAnyOrder("0.010", "0.040", "0.020", "0.020");
        assertThat(query("SELECT shard || ' ' || trim_scale(quantity) FROM positions"))
                .containsExactly("BTCUSDT.usdm#1 0.05", "ETHUSDT.usdm#1 0.04");
        awaitOwners("hold 0.05", "keeper 0.04");
        assertThat(query("SELECT count(*) FROM log_resets")).containsExactly("1");
        cell.awaitReady();
    }

    private String settings(int basePort) {
        return """
            deployment { backup = "127.0.0.1:%d", offsite = "127.0.0.1:%d", connectors = ["127.0.0.1:%d"] }
            runner { members = ${deployment.members}, principals = "%s/secrets/operator", data-dir = "%<s/data/runner" }
            runner { beside-gateway = true, offline = true, http-port = 0, environment = [_JAVA_OPTIONS] }
            offsite { url = "s3://%s/drill", endpoint = "%s", access-key = %s, secret-key = %s, interval = 2s }
            connect {
              kafka { bootstrap-servers = "%s", orders.enabled = true }
              postgres.url = "%s"
              redis.url = "%s"
              traces { endpoint = "%s", sample-rate = 1 }
              notify.email { to = ["desk@example.com"], from = "cell@example.com", host = "127.0.0.1", port = %d, security = none }
            }
            """.formatted(
                        basePort + 30,
                        basePort + 170,
                        basePort + 140,
                        directory,
                        MinioServer.BUCKET,
                        s3.url(),
                        MinioServer.ACCESS_KEY,
                        MinioServer.SECRET_KEY,
                        kafka.bootstrapServers(),
                        postgres.jdbcUrl(),
                        valkey.url(),
                        traces.url(),
                        mail.port());
    }

    /** The last purchase reaches the venue and the connectors, but not the bucket. */
    private void trade() throws Exception {
        cell.up();
        cell.awaitReady();
        final List<String> access = startRunner();
        cell.deployHold("hold");
        cell.command("set hold capital 5000");
        final Path bot = Files.writeString(directory.resolve("keeper.py"), BOT);
        bot(access, "push " + bot + " --param capital=5000");
        bot(access, "start keeper --wait");
        Files.delete(bot);
        cell.awaitShown("0\\.01 .*hold.*ARMED", "0\\.04 .*keeper");
        cell.command("snapshot");
        final long position = position(ProcessKind.MEMBER);
        Await.until("the upload", () -> position(ProcessKind.OFFSITE) > position);
        cell.run(new ProcessMain(), "STOP offsite").succeeded();

        cell.command("set hold size 0.03");
        cell.awaitShown("0\\.03 .*hold");
        awaitConnectors();
    }

    /** Only the deployment file and its secrets remain. The directory run has the venue's pid. */
    private void loseEverything() throws IOException {
        cell.kill();
        try (Stream<Path> all = Files.list(directory.resolve("data"))) {
            all.filter(each -> !each.endsWith("venue") && !each.endsWith("run"))
                    .forEach(each -> IoUtil.delete(each.toFile(), false));
        }
    }

    private void restore() throws Exception {
        cell.run(new RestoreMain(), "").succeeded();
        cell.up();
        cell.awaitShown("LOG_LOSS", "0\\.03 .*hold", "Binance account .*holdings compared");
        cell.run(new ProcessMain(), "STOP " + cell.first(ProcessKind.CONNECT).name())
                .succeeded();
        cell.start("connect", List.of(), "connect", "--config=" + cell.file(), "--reset-order-cursor");
        bot(startRunner(), "start keeper --wait");
        cell.command("set hold size 0.03");
        awaitOwners("hold 0.03", "keeper 0.04");
        cell.resume();
    }

    /** Returns the environment with which commands reach the edge. Its users and keys are not in the bucket. */
    private List<String> startRunner() throws Exception {
        post(
                "people",
                "{\"name\":\"desk\",\"roles\":\"operator,developer,runner\",\"principal\":\"operator\"}",
                signIn("admin"));
        final String key = JSON.readTree(
                        post("keys", "{\"name\":\"drill\",\"rights\":\"read,strategies,push,run\"}", signIn("desk"))
                                .body())
                .findPath("key")
                .asText();
        final List<String> access = List.of("LOCKSTEP_URL=" + url(ProcessKind.EDGE), "LOCKSTEP_API_KEY=" + key);
        cell.start("runner", access, "bot", "runner", "--config=" + cell.file());
        return access;
    }

    private String signIn(String user) throws Exception {
        Await.until("a sign-in link", () -> cell.log("edge").contains("link for " + user));
        final String token = DeployedCell.find("link for " + user + ": \\S+welcome=(\\S+)", cell.log("edge"));
        return post("session", "{\"link\":\"" + token + "\"}", "")
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .replaceFirst(";.*", "");
    }

    private HttpResponse<String> post(String path, String body, String cookie) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(url(ProcessKind.EDGE) + "/v1/" + path))
                .header("Cookie", cookie)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private long position(ProcessKind process) throws Exception {
        return JSON.readTree(send(HttpRequest.newBuilder(URI.create(url(process) + "/status")))
                        .body())
                .path("position")
                .asLong();
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        final HttpResponse<String> response =
                http.send(request.timeout(Duration.ofMinutes(1)).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return response;
    }

    private String url(ProcessKind process) {
        return "http://127.0.0.1:" + cell.first(process).status().port();
    }

    private void bot(List<String> access, String words) throws Exception {
        final ChildProcess command = cell.start("bot", access, ("bot " + words).split(" "));
        Await.until(words, () -> !command.isAlive());
        assertThat(command.exitCode())
                .as(Files.readString(Path.of(command.log())))
                .isZero();
    }

    private void awaitConnectors() throws Exception {
        final List<String> venue = cell.venueFills().stream()
                .map(fields -> fill(JSON.valueToTree(fields)))
                .sorted()
                .toList();
        Await.until(
                "in PostgreSQL: " + venue,
                () -> query(
                                "SELECT concat_ws(' ', trade_id, trim_scale(price), trim_scale(quantity), trim_scale(fee)) FROM fills")
                        .equals(venue));
        Await.until("in Kafka: " + venue, () -> kafkaFills().equals(venue));
    }

    private void awaitOwners(String... sorted) throws Exception {
        final List<String> owners = List.of(sorted);
        Await.until(
                "in PostgreSQL: " + owners,
                () -> query(
                                "SELECT coalesce(strategy, 'unassigned') || ' ' || trim_scale(quantity) FROM position_owners")
                        .equals(owners));
        Await.until("in Kafka: " + owners, () -> kafkaOwners().equals(owners));
    }

    private List<String> kafkaOwners() throws IOException {
        final Map<JsonNode, JsonNode> latest = new HashMap<>();
        read(EventTopic.POSITION)
                .filter(event -> event.has("owners"))
                .forEach(event -> latest.put(event.at("/shard/id"), event.path("owners")));
        return latest.values().stream()
                .flatMap(JsonNode::valueStream)
                .map(owner -> owner.at("/strategy/name").asText("unassigned") + " " + decimal(owner.path("quantity")))
                .sorted()
                .toList();
    }

    private List<String> kafkaFills() throws IOException {
        return read(EventTopic.FILL).map(DisasterDrillTest::fill).sorted().toList();
    }

    /** Reads the topic as the manual tells a consumer to. */
    private Stream<JsonNode> read(EventTopic topic) throws IOException {
        final Map<Integer, List<JsonNode>> partitions = new HashMap<>();
        for (final Kcat.Message message : new Kcat(kafka.bootstrapServers()).read(topic.topicName())) {
            final List<JsonNode> events = partitions.computeIfAbsent(message.partition(), _ -> new ArrayList<>());
            final JsonNode event = JSON.readTree(message.value());
            if (event.path("event").asText().equals("LogReset")) {
                events.removeIf(each ->
                        each.path("position").asLong() > event.path("position").asLong());
            } else {
                events.add(event);
            }
        }
        return partitions.values().stream().flatMap(List::stream);
    }

    private static String decimal(JsonNode number) {
        return new BigDecimal(number.asText()).stripTrailingZeros().toPlainString();
    }

    private static String fill(JsonNode fill) {
        return Stream.of("tradeId", "price", "quantity", "fee")
                .map(name -> decimal(fill.path(name)))
                .collect(Collectors.joining(" "));
    }

    private List<String> query(String sql) throws SQLException {
        final List<String> values = new ArrayList<>();
        try (Connection database = DriverManager.getConnection(postgres.jdbcUrl() + "&currentSchema=lockstep");
                Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values.stream().sorted().toList();
    }
}
