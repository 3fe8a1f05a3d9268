package io.lockstep.connect.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lockstep.connect.runtime.Connector;
import io.lockstep.connect.runtime.EventSource;
import io.lockstep.connect.runtime.HistorySink;
import io.lockstep.connect.runtime.SinkConnector;
import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.Cursor;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Publishes events, and commits their cursor in the same transaction. */
public final class KafkaSink implements HistorySink {
    private static final Header VERSION = new RecordHeader("version", "1".getBytes(UTF_8));

    private record Route(String topic, List<Header> headers) {}

    /** The fields of a {@link StoredCursor}, and the fork of the latest reset. */
    private record EventCursor(
            String cell,
            long position,
            int index,
            long timeNs,
            @Nullable Fork lastFork) {}

    private final EventWriter json = new EventWriter();
    private final StreamStart initial;
    private final Map<EventKind, Route> routes;
    private final KafkaTransactions transactions;
    private @Nullable Fork lastFork;

    KafkaSink(KafkaEventSettings settings) throws IOException, InterruptedException {
        initial = settings.start();
        routes = routes(settings);
        transactions = new KafkaTransactions(settings.kafka(), "lockstep.events", topics());
    }

    private List<String> topics() {
        return routes.values().stream().map(Route::topic).distinct().toList();
    }

    public static Connector connector(KafkaEventSettings settings, EventSource source) {
        return new SinkConnector("kafka", "kafka", settings.kinds(), source, () -> new KafkaSink(settings));
    }

    private static Map<EventKind, Route> routes(KafkaEventSettings settings) {
        final Map<EventKind, Route> routes = new EnumMap<>(EventKind.class);
        for (final EventKind kind : settings.kinds()) {
            routes.put(
                    kind,
                    new Route(
                            settings.kafka().prefixed(EventTopic.of(kind).topicName()),
                            headers(kind.type().getSimpleName())));
        }
        return routes;
    }

    /** Consumers can filter by these without parsing the value. */
    public static List<Header> headers(String event) {
        return List.of(new RecordHeader("event", event.getBytes(UTF_8)), VERSION);
    }

    @Override
    public @Nullable StreamStart acquire() throws IOException {
        if (!transactions.acquire()) {
            return null;
        }
        final EventCursor stored = transactions.readCursor(EventCursor.class);
        if (stored == null) {
            transactions.requireEmptyIfNew(topics());
            return initial;
        }
        lastFork = stored.lastFork;
        return new StoredCursor(stored.cell, stored.position, stored.index, stored.timeNs).resumeOr(initial);
    }

    @Override
    public Transaction prepare(EventPoller.Batch batch) throws IOException {
        final List<ProducerRecord<byte[], byte[]>> records =
                new ArrayList<>(batch.events().size());
        for (final Event event : batch.events()) {
            if (!(event instanceof AttemptSent attempt && attempt.repeated())) {
                records.add(record(event));
            }
        }
        return () -> commit(records, batch.cell(), batch.cursor(), batch.timeNs());
    }

    private void commit(List<ProducerRecord<byte[], byte[]>> records, String cell, Cursor cursor, long timeNs)
            throws IOException {
        transactions.commit(records, new EventCursor(cell, cursor.position(), cursor.index(), timeNs, lastFork));
    }

    @Override
    public @Nullable Fork lastFork() {
        return lastFork;
    }

    /** Every partition gets the marker, because each may have its own consumer. */
    @Override
    public void reset(StreamStart lost, Fork fork) throws IOException {
        final byte[] marker = EventJson.newMapper()
                .writeValueAsBytes(new LogReset(
                        lost.cell(),
                        fork.position(),
                        Cursor.END_OF_ENTRY,
                        EpochNanos.toInstant(fork.restartNs()),
                        lost.after().position()));
        final List<Header> headers = headers(LogReset.class.getSimpleName());
        final List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> metadata = transactions.clients().reader()) {
            for (final String topic : topics()) {
                for (final TopicPartition partition : KafkaClients.partitions(metadata, topic)) {
                    records.add(new ProducerRecord<>(
                            topic, partition.partition(), "reset".getBytes(UTF_8), marker, headers));
                }
            }
        }
        lastFork = fork;
        commit(records, lost.cell(), Cursor.endOf(fork.position()), fork.timeNs());
    }

    private ProducerRecord<byte[], byte[]> record(Event event) throws IOException {
        final Route route = Objects.requireNonNull(routes.get(EventKind.of(event)));
        return new ProducerRecord<>(
                route.topic(), null, EventTopic.key(event).getBytes(UTF_8), json.write(event), route.headers());
    }

    @Override
    public void close() {
        transactions.close();
    }
}
