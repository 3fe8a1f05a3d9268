package io.lockstep.chaostests.connect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.connect.ConnectMain;
import io.lockstep.events.EventJson;
import io.lockstep.events.EventKind;
import io.lockstep.events.TradingStateChanged;
import io.lockstep.events.stream.EventListener;
import io.lockstep.services.Await;
import io.lockstep.services.MailpitServer;
import io.lockstep.services.OtlpReceiver;
import io.lockstep.services.Server;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Two instances of {@code ./lockstep connect} between a real cell, a real SMTP server and two OTLP receivers. */
@Tag("slow")
@Tag("long")
final class AlertsAndTracesTest {
    private static final ObjectMapper JSON = EventJson.newMapper();
    private static final String HALT =
            "[PAPER] [lockstep] CRITICAL: Trading halted on the whole cell: daily loss limit exceeded";
    private static final String LOST = "[PAPER] [lockstep] CRITICAL: The cluster is unreachable";
    private static final String FOUND = "[PAPER] [lockstep] RESOLVED: The cluster is unreachable";

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<Integer, CellProcess> instancesByPort = new TreeMap<>();
    private final List<OtlpReceiver> receivers = new ArrayList<>();
    private volatile @Nullable Instant haltedAt;

    @AfterEach
    void close() {
        instancesByPort.values().forEach(CellProcess::kill);
        receivers.forEach(OtlpReceiver::close);
        http.shutdownNow();
    }

    @Test
    @Timeout(value = 6, unit = TimeUnit.MINUTES)
    void shouldEmailAHaltOnceTraceItsOrdersAndReportTheLostCluster(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        final EventListener halts = EventListener.of(Set.of(EventKind.TRADING_STATE_CHANGED), event -> {
            if (event instanceof TradingStateChanged change && change.cause() == StateCause.DAILY_LOSS) {
                haltedAt = event.time();
            }
        });
        try (MailpitServer smtp = new MailpitServer();
                TradingCell trading = new TradingCell(
                        new Cell(directory, new Cell.Plan(new Cell.Market("synthetic", "0.5", 1), null, 1)),
                        _ -> {},
                        true,
                        halts,
                        (_, _) -> {})) {
            smtp.start();
            startInstances(trading.cell(), smtp);
            trading.await("an active instance and a standby", () -> isRunning(true) && isRunning(false));

            trading.commands().limit(RiskLimit.DAILY_LOSS_UNITS, "0.0001");
            trading.await(
                    "the email", () -> haltedAt != null && !mails(smtp, HALT).isEmpty());
            final JsonNode mail = mails(smtp, HALT).getFirst();
            final Instant receivedAt =
                    OffsetDateTime.parse(mail.get("Created").asText()).toInstant();
            System.out.printf(
                    "the halt arrived as an email after %d ms%n",
                    Duration.between(haltedAt, receivedAt).toMillis());
            assertThat(mail.get("Snippet").asText())
                    .matches("The daily loss is [0-9.]+ USDT, and the limit is 0.0001 USDT.*");

            final Set<Span> trace = new HashSet<>();
            trading.await("the same complete trace from both instances", () -> trace.addAll(filledTrace()));
            assertNested(trace);

            trading.await("the standby's copy of the delivery", this::isHaltSettledEverywhere);
            trading.await("an active instance to kill", () -> {
                final Optional<CellProcess> active = port(true).map(instancesByPort::get);
                active.ifPresent(CellProcess::kill);
                return active.isPresent();
            });
            trading.await("the takeover", () -> isRunning(true));

            trading.cell().members().stream().limit(2).forEach(CellProcess::kill);
            Await.until(
                    "the loss of the cluster",
                    () -> mails(smtp, LOST).size() > mails(smtp, FOUND).size());
            assertThat(mails(smtp, HALT)).hasSize(1);
            trading.cell().members().forEach(CellProcess::kill);
            trading.cell().gateways().forEach(CellProcess::kill); // a graceful stop would wait for the cluster
        }
    }

    private void startInstances(Cell cell, MailpitServer smtp) throws IOException {
        final Set<Integer> ports = new TreeSet<>();
        while (ports.size() < 2) {
            ports.add(Server.freePort());
        }
        for (final int port : ports) {
            receivers.add(new OtlpReceiver());
            final List<String> arguments = Stream.of(
                            "members=" + JSON.writeValueAsString(cell.address().members()),
                            "principals=" + cell.principals(),
                            "data-dir=" + cell.directory().resolve("connect-" + port),
                            "http-port=" + port,
                            "notify.instances="
                                    + ports.stream()
                                            .map(each -> "127.0.0.1:" + each)
                                            .collect(Collectors.joining(",")),
                            "traces.endpoint=" + receivers.getLast().url(),
                            "traces.sample-rate=1",
                            "notify.takeover-after=3s",
                            "notify.cluster-timeout=5s",
                            "notify.email.host=127.0.0.1",
                            "notify.email.port=" + smtp.port(),
                            "notify.email.security=none",
                            "notify.email.from=cell@example.com",
                            "notify.email.to=ops@example.com")
                    .map(setting -> "--set=" + setting)
                    .toList();
            final CellProcess process = new ThisMachine(cell.logs(), 0)
                    .process("connect-" + port, ConnectMain.class.getName(), "-Xmx256m", arguments);
            instancesByPort.put(port, process);
            process.start();
        }
    }

    /** Empty until both instances have exported one. The halt has ended all orders, and with them their traces. */
    private Set<Span> filledTrace() {
        final Set<Span> second = Set.copyOf(receivers.getLast().spans());
        return receivers.getFirst().spans().stream()
                .collect(Collectors.groupingBy(Span::getTraceId, Collectors.toSet()))
                .values()
                .stream()
                .filter(trace -> trace.stream()
                        .map(Span::getName)
                        .toList()
                        .containsAll(List.of("order", "attempt", "place", "report FILL")))
                .filter(second::containsAll)
                .findFirst()
                .orElse(Set.of());
    }

    private static void assertNested(Set<Span> trace) {
        final Map<ByteString, Span> byId = trace.stream().collect(Collectors.toMap(Span::getSpanId, span -> span));
        assertThat(trace)
                .filteredOn(span -> !byId.containsKey(span.getParentSpanId()))
                .extracting(Span::getName)
                .containsExactly("order");
        for (final Span span : trace) {
            final Span parent = byId.get(span.getParentSpanId());
            // A report begins by the venue's clock, and an attempt with market data that can predate the order.
            if (parent != null && Set.of("market data", "place", "cancel").contains(span.getName())) {
                assertThat(List.of(
                                parent.getStartTimeUnixNano(),
                                span.getStartTimeUnixNano(),
                                span.getEndTimeUnixNano(),
                                parent.getEndTimeUnixNano()))
                        .as("%s within %s", span, parent)
                        .isSorted();
            }
        }
        final Map<String, Double> micros = trace.stream()
                .collect(Collectors.groupingBy(
                        Span::getName,
                        TreeMap::new,
                        Collectors.averagingLong(
                                span -> (span.getEndTimeUnixNano() - span.getStartTimeUnixNano()) / 1_000)));
        System.out.println("a filled order has " + trace.size() + " spans; mean durations in microseconds: " + micros);
    }

    private static List<JsonNode> mails(MailpitServer smtp, String subject) throws IOException {
        return JSON.readTree(smtp.get("/api/v1/messages?limit=1000"))
                .get("messages")
                .valueStream()
                .filter(mail -> mail.get("Subject").asText().startsWith(subject))
                .toList();
    }

    /** A missing node if the instance does not respond. */
    private JsonNode get(int port, String path) {
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofSeconds(5))
                .build();
        try {
            return JSON.readTree(
                    http.send(request, HttpResponse.BodyHandlers.ofString()).body());
        } catch (IOException e) {
            return JSON.missingNode();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return JSON.missingNode();
        }
    }

    /** An active instance must have caught up with the log. */
    private Optional<Integer> port(boolean isActive) {
        return instancesByPort.keySet().stream()
                .filter(port -> {
                    final JsonNode connector = get(port, "/status")
                            .path("connectors")
                            .valueStream()
                            .filter(each -> each.path("name").asText().equals("notify"))
                            .findFirst()
                            .orElse(JSON.missingNode());
                    return connector.path("state").asText().equals(isActive ? "ACTIVE" : "STANDBY")
                            && connector.path("lagMillis").asLong() < 3_000;
                })
                .findFirst();
    }

    private boolean isRunning(boolean isActive) {
        return port(isActive).isPresent();
    }

    /** A kill between the delivery and the standby's next copy repeats the message, as the manual states. */
    private boolean isHaltSettledEverywhere() {
        return instancesByPort.keySet().stream()
                .map(port -> get(port, "/notify/state").path("state"))
                .allMatch(state -> state.at("/monitor/conditions")
                                .findValuesAsText("topic")
                                .contains("halt")
                        && !state.path("pending").findValuesAsText("topic").contains("halt"));
    }
}
