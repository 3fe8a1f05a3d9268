package io.lockstep.connect.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.events.EventJson;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Commits records together with a connector's cursor. A consumer group elects one instance: the owner of the cursor topic's only
 * partition. The election only prevents two instances from fencing each other in turn; safety comes from the shared transactional id.
 */
public final class KafkaTransactions implements AutoCloseable {
    private static final ObjectMapper JSON = EventJson.newMapper();
    private static final byte[] CURSOR_KEY = "cursor".getBytes(UTF_8);
    private static final Duration ELECTION_POLL = Duration.ofMillis(100);
    private static final Duration FIRST_ELECTION = Duration.ofSeconds(3);

    private final KafkaClients clients;
    private final String id;
    private final TopicPartition cursors;
    private final KafkaConsumer<byte[], byte[]> election;
    private @Nullable KafkaProducer<byte[], byte[]> producer;
    private Duration electionTimeout = FIRST_ELECTION;

    /**
     * Creates missing topics and joins the election.
     *
     * @param name after the prefix, the transactional id and the group id
     * @param topics full names
     */
    public KafkaTransactions(KafkaSettings settings, String name, Collection<String> topics)
            throws IOException, InterruptedException {
        clients = new KafkaClients(settings);
        id = settings.prefixed(name);
        cursors = new TopicPartition(id + ".cursor", 0);
        final List<NewTopic> required = new ArrayList<>();
        required.add(clients.newTopic(cursors.topic(), 1)
                .configs(Map.of("cleanup.policy", "compact", "segment.ms", "3600000")));
        topics.forEach(topic -> required.add(clients.newTopic(topic, settings.partitions())));
        clients.createMissing(required);
        election = clients.groupMember(id);
        election.subscribe(List.of(cursors.topic()));
    }

    public KafkaClients clients() {
        return clients;
    }

    /** If this instance is elected, fences its predecessor, which aborts that one's open transaction. */
    public boolean acquire() throws IOException {
        final long deadlineNs = System.nanoTime() + electionTimeout.toNanos();
        electionTimeout = ELECTION_POLL;
        while (!isElected(ELECTION_POLL)) {
            if (System.nanoTime() - deadlineNs > 0) {
                election.endOffsets(List.of(cursors)); // a standby, too, must report unreachable brokers
                return false;
            }
        }
        final KafkaProducer<byte[], byte[]> created = clients.producer(id);
        producer = created;
        created.initTransactions();
        requireElected();
        return true;
    }

    private boolean isElected(Duration timeout) {
        election.poll(timeout);
        election.pause(election.assignment());
        return election.assignment().contains(cursors);
    }

    /** Keeps this instance in the group; to be called at least once a minute. */
    public void requireElected() throws IOException {
        if (!isElected(Duration.ZERO)) {
            throw new IOException("this instance is no longer elected in the consumer group " + id);
        }
    }

    /** Returns the last committed cursor, which is final only after {@link #acquire}; null if there is none. */
    public <T> @Nullable T readCursor(Class<T> type) throws IOException {
        final byte[] json = clients.readLast(cursors);
        return json == null ? null : JSON.readValue(json, type);
    }

    /**
     * Every transaction writes to the cursor topic, so while that has never had a record, the other topics must be empty.
     *
     * @throws IOException if one is not, because its records would be published again
     */
    public void requireEmptyIfNew(Collection<String> topics) throws IOException {
        if (clients.hasEverHadRecords(cursors.topic())) {
            return;
        }
        for (final String topic : topics) {
            if (clients.hasEverHadRecords(topic)) {
                throw new IOException("the topic " + topic + " has had records, but " + cursors.topic()
                        + " has no cursor, so they would be published again: set a new kafka.topic-prefix");
            }
        }
    }

    /** If this throws, the transaction may or may not be committed: close this object, and read the cursor again. */
    public void commit(List<ProducerRecord<byte[], byte[]>> records, Object cursor) throws IOException {
        requireElected();
        final KafkaProducer<byte[], byte[]> writer = Objects.requireNonNull(producer, "not acquired");
        writer.beginTransaction();
        writer.send(new ProducerRecord<>(cursors.topic(), 0, CURSOR_KEY, JSON.writeValueAsBytes(cursor)));
        records.forEach(writer::send);
        writer.commitTransaction();
    }

    @Override
    public void close() {
        final KafkaProducer<byte[], byte[]> writer = producer;
        CloseHelper.quietCloseAll(
                writer == null ? null : () -> writer.close(Duration.ZERO),
                () -> election.close(CloseOptions.timeout(Duration.ofSeconds(1))));
    }
}
