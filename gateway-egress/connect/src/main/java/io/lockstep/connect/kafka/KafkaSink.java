package io.lockstep.connect.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lockstep.connect.runtime.Connector;
import io.lockstep.connect.runtime.EventSink;
import io.lockstep.connect.runtime.EventSource;
import io.lockstep.connect.runtime.SinkConnector;
import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Publishes events, and commits their cursor in the same transaction. */
public final class KafkaSink implements EventSink {
    private static final Header VERSION = new RecordHeader("version", "1".getBytes(UTF_8));

    private record Route(String topic, List<Header> headers) {}

    private final EventWriter json = new EventWriter();
    private final StreamStart initial;
    private final Map<EventKind, Route> routes;
    private final KafkaTransactions transactions;

    KafkaSink(KafkaEventSettings settings) throws IOException, InterruptedException {
        initial = settings.start();
        routes = routes(settings);
        transactions = new KafkaTransactions(
                settings.kafka(),
                "lockstep.events",
                routes.values().stream().map(Route::topic).distinct().toList());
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
        final StoredCursor stored = transactions.readCursor(StoredCursor.class);
        return stored == null ? initial : stored.resumeOr(initial);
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
        return () -> transactions.commit(records, StoredCursor.of(batch));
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
