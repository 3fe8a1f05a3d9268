package io.lockstep.benchmarks.connect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.lockstep.connect.kafka.EventTopic;
import io.lockstep.connect.kafka.KafkaClients;
import io.lockstep.connect.kafka.KafkaEventSettings;
import io.lockstep.events.EpochNanos;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Reads what the Kafka connector has published. */
final class KafkaSide {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final JsonFactory JSON = new JsonFactory();

    private KafkaSide() {}

    static List<String> topics(KafkaEventSettings settings) {
        return settings.kinds().stream()
                .map(kind -> settings.kafka().prefixed(EventTopic.of(kind).topicName()))
                .distinct()
                .toList();
    }

    /** The age of each new event when a {@code read_committed} consumer receives it. */
    static Histogram latenciesNs(KafkaEventSettings settings, LongSupplier sinceNs, BooleanSupplier isRunning)
            throws IOException {
        final Histogram latencies = new Histogram(3);
        try (KafkaConsumer<byte[], byte[]> reader = new KafkaClients(settings.kafka()).reader()) {
            reader.assign(topics(settings).stream()
                    .flatMap(topic -> KafkaClients.partitions(reader, topic).stream())
                    .toList());
            while (isRunning.getAsBoolean()) {
                final ConsumerRecords<byte[], byte[]> records = reader.poll(POLL_TIMEOUT);
                final long nowNs = ProcessClock.epochNs();
                for (final ConsumerRecord<byte[], byte[]> record : records) {
                    final long timeNs = timeNs(record.value());
                    if (timeNs >= sinceNs.getAsLong()) {
                        latencies.recordValue(Math.max(0, nowNs - timeNs));
                    }
                }
            }
        }
        return latencies;
    }

    /** Parses no further than the event's time, so that the reader's own work delays later records little. */
    private static long timeNs(byte[] event) throws IOException {
        try (JsonParser parser = JSON.createParser(event)) {
            while (parser.nextValue() != null) {
                if ("time".equals(parser.currentName())) {
                    return EpochNanos.of(Instant.parse(parser.getText()));
                }
            }
        }
        throw new IOException("a record has no field time");
    }
}
