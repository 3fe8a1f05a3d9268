package io.lockstep.connect.orders;

import io.lockstep.connect.kafka.KafkaTransactions;
import io.lockstep.connect.runtime.CellLog;
import io.lockstep.connect.runtime.Connector;
import io.lockstep.connect.runtime.ConnectorState;
import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.events.Cursor;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Executes order intents from Kafka while this instance is elected. */
public final class OrderConnector implements Connector {
    private static final Duration STANDBY_POLL = Duration.ofMillis(250);

    /** Opens an executor that knows all commands after a cursor. */
    @FunctionalInterface
    interface Executors {
        IntentExecutor open(StreamStart start) throws IOException;
    }

    private final OrderSettings settings;
    private final Executors executors;
    private boolean isResetDue;

    OrderConnector(OrderSettings settings, boolean resetCursor, Executors executors) {
        isResetDue = resetCursor;
        this.settings = settings;
        this.executors = executors;
    }

    /** @throws IOException if the principals file lacks the principal */
    public static Connector of(OrderSettings settings, CellLog log, boolean resetCursor) throws IOException {
        log.sender(settings.principal(), settings.sourceId()).close();
        return new OrderConnector(settings, resetCursor, start -> new ClusterExecutor(settings, log, start));
    }

    @Override
    public String name() {
        return "kafka-orders";
    }

    @Override
    public void run(ConnectorState state) throws IOException, InterruptedException {
        final List<String> topics = List.of(settings.intentTopic(), settings.resultTopic(), settings.deadLetterTopic());
        try (KafkaTransactions transactions = new KafkaTransactions(settings.kafka(), "lockstep.orders", topics)) {
            while (state.isRunning()) {
                if (transactions.acquire()) {
                    state.onElected();
                    consume(transactions, state);
                    return;
                }
                state.onStandby();
                state.pause(STANDBY_POLL);
            }
        }
    }

    private void consume(KafkaTransactions transactions, ConnectorState state) throws IOException {
        OrderCursor cursor = Objects.requireNonNullElse(
                transactions.readCursor(OrderCursor.class),
                new OrderCursor(
                        StoredCursor.of("", Cursor.START),
                        Map.of(),
                        IntentConsumer.now().minus(settings.duplicateWindow())));
        if (isResetDue) {
            cursor = new OrderCursor(StoredCursor.of("", Cursor.START), cursor.offsets(), cursor.idsSince());
            transactions.commit(List.of(), cursor);
            isResetDue = false;
        }
        try (IntentExecutor executor = executors.open(cursor.log().resumeOr(StreamStart.LATEST_SNAPSHOT));
                KafkaConsumer<byte[], byte[]> intents = transactions.clients().reader()) {
            new IntentConsumer(settings, transactions, intents, executor, state, cursor).run();
        }
    }
}
