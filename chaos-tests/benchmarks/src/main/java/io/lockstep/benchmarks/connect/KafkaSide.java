package io.lockstep.benchmarks.connect;

import io.lockstep.connect.kafka.EventTopic;
import io.lockstep.connect.kafka.KafkaClients;
import io.lockstep.connect.kafka.KafkaEventSettings;
import io.lockstep.connect.runtime.SinkConnector;
import io.lockstep.events.EventJson;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Reads what the Kafka connector has published, and writes the same records with a bare producer. */
final class KafkaSide {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final String BARE = "bare.";

    private KafkaSide() {}

    private static List<String> topics(KafkaEventSettings settings) {
        return settings.kinds().stream()
                .map(kind -> settings.kafka().prefixed(EventTopic.of(kind).topicName()))
                .distinct()
                .toList();
    }

    /** Records a second, with the connector's producer settings and transaction size, from records that are already serialised. */
    static double bareRate(KafkaEventSettings settings) throws IOException, InterruptedException {
        final KafkaClients clients = new KafkaClients(settings.kafka());
        final List<ConsumerRecord<byte[], byte[]>> published = new ArrayList<>();
        for (final String topic : topics(settings)) {
            clients.readSince(topic, Instant.EPOCH, published::add);
        }
        published.sort(Comparator.comparingLong(ConsumerRecord::timestamp));
        final List<ProducerRecord<byte[], byte[]>> records = published.stream()
                .map(record -> new ProducerRecord<>(
                        BARE + record.topic(), null, record.key(), record.value(), record.headers()))
                .toList();
        clients.createMissing(topics(settings).stream()
                .map(topic -> clients.newTopic(BARE + topic, settings.kafka().partitions()))
                .toList());
        try (KafkaProducer<byte[], byte[]> producer =
                clients.producer(BARE + settings.kafka().prefix())) {
            producer.initTransactions();
            long startNs = 0;
            for (int from = 0; from < records.size(); from += SinkConnector.MAX_BATCH) {
                producer.beginTransaction();
                records.subList(from, Math.min(records.size(), from + SinkConnector.MAX_BATCH))
                        .forEach(producer::send);
                producer.commitTransaction();
                startNs = from == 0 ? System.nanoTime() : startNs;
            }
            return (records.size() - SinkConnector.MAX_BATCH) * 1e9 / (System.nanoTime() - startNs);
        }
    }

    /** The age of each new event when a {@code read_committed} consumer receives it. */
    static Histogram latenciesNs(KafkaEventSettings settings, long sinceNs, BooleanSupplier isRunning)
            throws IOException {
        final Histogram latencies = new Histogram(3);
        try (KafkaConsumer<byte[], byte[]> reader = new KafkaClients(settings.kafka()).reader()) {
            reader.assign(topics(settings).stream()
                    .flatMap(topic -> KafkaClients.partitions(reader, topic).stream())
                    .toList());
            reader.seekToEnd(List.of());
            while (isRunning.getAsBoolean()) {
                final ConsumerRecords<byte[], byte[]> records = reader.poll(POLL_TIMEOUT);
                final long nowNs = ProcessClock.epochNs();
                for (final ConsumerRecord<byte[], byte[]> record : records) {
                    final long timeNs = EventJson.read(record.value()).timeNs();
                    if (timeNs >= sinceNs) {
                        latencies.recordValue(Math.max(0, nowNs - timeNs));
                    }
                }
            }
        }
        return latencies;
    }
}
