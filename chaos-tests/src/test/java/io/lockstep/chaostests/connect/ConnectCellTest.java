package io.lockstep.chaostests.connect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.connect.ConnectConfig;
import io.lockstep.connect.ConnectProcess;
import io.lockstep.services.Kcat;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** All connectors, as a process, between a real cell and real servers. */
@Tag("slow")
@Tag("long")
final class ConnectCellTest {
    private static final String AGAIN = "again.";
    private static final String INTENTS = "cmd.order.v1";

    @Test
    @Timeout(value = 6, unit = TimeUnit.MINUTES)
    void shouldDeliverEveryEventAndExecuteNoIntentTwice(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (ConnectedCell connected = new ConnectedCell(directory, 1, _ -> {});
                IntentProducer intents =
                        new IntentProducer(connected.servers().kafka().bootstrapServers())) {
            final ConnectInstance instance = connected.addInstance();
            connected.awaitConnectors();
            connected.takeSnapshot();
            assertThat(instance.get("/metrics"))
                    .contains("lockstep_connect_state{connector=\"kafka\",state=\"ACTIVE\",} 1.0");
            connected.trading().await("health", () -> instance.get("/health").equals("ok\n"));
            connected.trading().await("the fill of an intent", () -> isIntentFilled(connected, intents));

            final Map<String, String> results = results(connected, "");
            try (ConnectProcess successor = new ConnectProcess(successorConfig(connected, directory), false)) {
                connected
                        .trading()
                        .await("the successor", () -> successor.status().healthy());
                checkRecoveryFromTheLog(connected, results);
            }
            checkCancelAndRejections(connected);

            final ConnectAudit audit = ConnectChaos.finish(connected, intents);
            assertThat(audit.violations()).isEmpty();
            assertThat(audit.counts().get("acceptedIntents")).isPositive();
        }
    }

    /** Sends more intents at each call: on a busy machine, the risk checks can reject some for stale market data. */
    private static boolean isIntentFilled(ConnectedCell connected, IntentProducer intents) throws IOException {
        intents.send(10);
        intents.flush();
        awaitResults(connected, "", intents.quantities().size());
        return connected.kcat().read("evt.trading.fill.v1").stream()
                .anyMatch(fill -> !fill.value().contains("\"strategy\""));
    }

    private static ConnectConfig successorConfig(ConnectedCell connected, Path directory) {
        final List<String> settings = new ArrayList<>(connected.settings());
        settings.addAll(List.of(
                "kafka.topic-prefix=" + AGAIN,
                "kafka.events.enabled=false",
                "postgres.url=",
                "redis.url=",
                "http-port=0",
                "data-dir=" + directory.resolve("successor")));
        return ConnectConfig.load(null, settings);
    }

    /**
     * Under another prefix, an instance finds the same intents but no results: just what it would find if its predecessor had died
     * before each commit. It must take the results from the log. The audit then proves that it placed no order.
     */
    private static void checkRecoveryFromTheLog(ConnectedCell connected, Map<String, String> results)
            throws IOException {
        connected
                .kcat()
                .write(
                        AGAIN + INTENTS,
                        connected.kcat().read(INTENTS).stream()
                                .map(Kcat.Message::value)
                                .toList());
        final Map<String, String> again = awaitResults(connected, AGAIN, results.size());
        assertThat(again.values())
                .containsAll(results.values().stream()
                        .filter(result -> !result.contains("EXPIRED"))
                        .toList());
        assertThat(again.get("intent-9")).contains("\"status\":\"EXPIRED\"");
    }

    private static void checkCancelAndRejections(ConnectedCell connected) throws IOException {
        final String place = "\"action\":\"place\",\"side\":\"SELL\",\"shard\":";
        assertThat(execute(connected, "unknown", place + "\"DOGE\",\"quantity\":1"))
                .contains("REJECTED", "DOGE", "does not exist");
        assertThat(execute(connected, "too-large", IntentProducer.marketOrder("BUY", new BigDecimal("3"))))
                .contains("REJECTED", "_ABOVE_MAXIMUM");
        final String stop = place + "\"BTCUSDT.usdm#1\",\"quantity\":0.01,\"stop\":20000";
        final List<String> placed = new ArrayList<>();
        connected.trading().await("a resting stop order", () -> {
            placed.add(execute(connected, "stop-" + placed.size(), stop));
            return placed.getLast().contains("ACCEPTED");
        });
        final long order =
                new ObjectMapper().readTree(placed.getLast()).path("orderId").asLong();
        assertThat(execute(connected, "cancel", "\"action\":\"cancel\",\"order\":" + order))
                .contains("\"status\":\"ACCEPTED\",\"orderId\":" + order);
    }

    private static String execute(ConnectedCell connected, String id, String fields) throws IOException {
        connected
                .kcat()
                .write(INTENTS, List.of(IntentProducer.intent(id, Instant.now().plusSeconds(300), fields)));
        connected
                .trading()
                .await("the result of " + id, () -> results(connected, "").containsKey(id));
        return Objects.requireNonNull(results(connected, "").get(id));
    }

    private static Map<String, String> awaitResults(ConnectedCell connected, String prefix, int count)
            throws IOException {
        connected
                .trading()
                .await(count + " results", () -> results(connected, prefix).size() >= count);
        return results(connected, prefix);
    }

    private static Map<String, String> results(ConnectedCell connected, String prefix) throws IOException {
        return connected.kcat().read(prefix + "evt.trading.intent.v1").stream()
                .collect(Collectors.toMap(Kcat.Message::key, Kcat.Message::value));
    }
}
