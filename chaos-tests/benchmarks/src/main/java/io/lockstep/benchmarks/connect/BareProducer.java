package io.lockstep.benchmarks.connect;

import io.lockstep.connect.kafka.KafkaClients;
import io.lockstep.connect.kafka.KafkaEventSettings;
import io.lockstep.connect.runtime.SinkConnector;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes the records that the connector has published again, already serialised, with its producer settings and transaction size. */
final class BareProducer {
    private static final String PREFIX = "bare.";

    private final KafkaClients clients;
    private final List<ProducerRecord<byte[], byte[]>> records;

    BareProducer(KafkaEventSettings settings) throws IOException, InterruptedException {
        clients = new KafkaClients(settings.kafka());
        final List<ConsumerRecord<byte[], byte[]>> published = new ArrayList<>();
        for (final String topic : KafkaSide.topics(settings)) {
            clients.readSince(topic, Instant.EPOCH, published::add);
        }
        records = published.stream()
                .sorted(Comparator.comparingLong(ConsumerRecord::timestamp))
                .map(record -> new ProducerRecord<>(
                        PREFIX + record.topic(), null, record.key(), record.value(), record.headers()))
                .toList();
        clients.createMissing(KafkaSide.topics(settings).stream()
                .map(topic -> clients.newTopic(PREFIX + topic, settings.kafka().partitions()))
                .toList());
    }

    /** Records a second, after the first transaction. */
    double measureRate() {
        try (KafkaProducer<byte[], byte[]> producer = clients.producer(PREFIX + "producer")) {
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
}
