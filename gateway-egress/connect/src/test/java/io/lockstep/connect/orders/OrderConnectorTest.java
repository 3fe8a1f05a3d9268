package io.lockstep.connect.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.connect.SampleEvents;
import io.lockstep.connect.SharedKafka;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.connect.runtime.ConnectorThread;
import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.events.Cursor;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.services.Await;
import io.lockstep.services.Kcat;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Kafka side of order intents. The executor is a stand-in. */
@Tag("slow")
final class OrderConnectorTest {
    private final List<String> executed = new CopyOnWriteArrayList<>();
    private final List<StreamStart> starts = new CopyOnWriteArrayList<>();
    private final AtomicBoolean failsOnce = new AtomicBoolean(true);

    private final class RecordingExecutor implements IntentExecutor {
        @Override
        public IntentResult execute(Intent intent) throws IOException {
            if (intent.id().equals("unknown-outcome") && failsOnce.getAndSet(false)) {
                throw new IOException("the cluster did not respond");
            }
            executed.add(intent.id());
            return IntentResult.of(intent, new SampleEvents().command(210, intent.writerId(), ""));
        }

        @Override
        public StoredCursor checkpoint(LongPredicate isReported) {
            return StoredCursor.of(SampleEvents.CELL, Cursor.endOf(32));
        }

        @Override
        public void acknowledge(StoredCursor stored) {}

        @Override
        public long logTimeNs() {
            return 0;
        }

        @Override
        public void poll() {}

        @Override
        public void close() {}
    }

    private static String cancel(String id) {
        return "{\"intentId\":\"%s\",\"action\":\"cancel\",\"order\":7,\"expiresAt\":\"%s\"}"
                .formatted(id, Instant.now().plusSeconds(600));
    }

    private void process(boolean resetCursor, List<String> records) throws Exception {
        final OrderSettings settings = Objects.requireNonNull(
                SharedKafka.config("orders.", "kafka.orders.enabled=true").kafkaOrders());
        try (ConnectorThread connector = new ConnectorThread(new OrderConnector(settings, resetCursor, start -> {
            starts.add(start);
            return new RecordingExecutor();
        }))) {
            Await.until("the connector", () -> connector.status().state() == ConnectorStatus.Phase.ACTIVE);
            SharedKafka.kcat().write("orders.cmd.order.v1", records);
            Await.until("all results", () -> connector.status().records() >= records.size());
            assertThat(connector.status().records()).isEqualTo(records.size());
        }
    }

    @Test
    void shouldGiveEachRecordOneResultOrDeadLetterAcrossRestarts() throws Exception {
        process(false, List.of(cancel("a"), "not json", cancel("unknown-outcome"), cancel("a"), "x".repeat(900_000)));
        executed.clear();
        assertThat(starts.getLast().after()).isEqualTo(Cursor.endOf(32));
        final List<String> foreign = List.of(
                cancel("b"),
                "test",
                "null",
                "{\"event\":\"IntentResult\"}",
                "{\"event\":\"IntentResult\",\"time\":\"noon\"}");
        SharedKafka.kcat().write("orders.evt.trading.intent.v1", foreign);
        process(true, List.of(cancel("a"), cancel("b")));
        assertThat(starts.getLast()).isEqualTo(StreamStart.LATEST_SNAPSHOT);

        assertThat(executed).containsExactly("b");
        final List<Kcat.Message> results = SharedKafka.kcat().read("orders.evt.trading.intent.v1").stream()
                .filter(message -> !foreign.contains(message.value()))
                .toList();
        assertThat(results).extracting(Kcat.Message::key).containsExactlyInAnyOrder("a", "unknown-outcome", "b");
        assertThat(results)
                .allSatisfy(result -> assertThat(result.value()).contains("\"status\":\"ACCEPTED\",\"orderId\":7"));
        final List<Kcat.Message> deadLetters = SharedKafka.kcat().read("orders.cmd.order.v1.dlq");
        assertThat(deadLetters).extracting(Kcat.Message::value).contains("not json", "x".repeat(65_536));
        assertThat(deadLetters)
                .extracting(letter -> letter.headers().replaceAll("reason=.+,partition=0,", ""))
                .containsExactlyInAnyOrder(
                        "error=MALFORMED,offset=1",
                        "error=DUPLICATE,offset=3",
                        "error=MALFORMED,offset=4",
                        "error=DUPLICATE,offset=5");
    }
}
