package io.lockstep.connect.kafka;

import io.lockstep.process.net.LibraryDefaults;
import io.lockstep.process.secrets.Secret;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Creates Kafka clients from the user's properties, whose secrets it reads once. */
public final class KafkaClients {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final Map<String, Object> DEFAULTS = Map.of(
            "enable.metrics.push",
            false,
            "request.timeout.ms",
            10_000,
            "default.api.timeout.ms",
            15_000,
            "retry.backoff.ms",
            20,
            "retry.backoff.max.ms",
            200);

    private final KafkaSettings settings;
    private final Map<String, Object> userProperties = new HashMap<>();

    public KafkaClients(KafkaSettings settings) throws IOException {
        this.settings = settings;
        LibraryDefaults.install();
        for (final Map.Entry<String, Secret> property : settings.properties().entrySet()) {
            userProperties.put(property.getKey(), property.getValue().read());
        }
        if (userProperties.get(SaslConfigs.SASL_JAAS_CONFIG) instanceof String jaas) {
            checkJaas(jaas);
        }
    }

    /** The client's own error would quote the token at which parsing stopped, which can be the password. */
    private static void checkJaas(String jaas) throws IOException {
        try {
            JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(jaas)));
        } catch (IllegalArgumentException | KafkaException _) {
            throw new IOException("sasl.jaas.config must name one permitted login module, in the form"
                    + " CLASS required username=\"NAME\" password=\"SECRET\"; with the quotes and the semicolon");
        }
    }

    private Map<String, Object> properties(Map<String, Object> defaults) {
        final Map<String, Object> all = new HashMap<>(DEFAULTS);
        all.putAll(defaults);
        all.putAll(userProperties);
        all.put("bootstrap.servers", settings.bootstrapServers());
        return all;
    }

    public KafkaProducer<byte[], byte[]> producer(String transactionalId) {
        final Map<String, Object> properties = properties(Map.of(
                "transactional.id", transactionalId,
                "transaction.timeout.ms", 30_000,
                "max.block.ms", 15_000,
                "batch.size", 131_072,
                "linger.ms", 20));
        return new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** A consumer of committed records, for assigned partitions. */
    public KafkaConsumer<byte[], byte[]> reader() {
        return consumer(Map.of("isolation.level", "read_committed", "fetch.max.wait.ms", 100));
    }

    /** A member of a group whose partitions stay with their owner while it lives. */
    KafkaConsumer<byte[], byte[]> groupMember(String groupId) {
        return consumer(Map.of(
                "group.id",
                groupId,
                "group.protocol",
                "classic",
                "partition.assignment.strategy",
                CooperativeStickyAssignor.class.getName(),
                "session.timeout.ms",
                6_000,
                "heartbeat.interval.ms",
                1_000,
                "max.poll.interval.ms",
                120_000));
    }

    private KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> defaults) {
        final Map<String, Object> properties = properties(defaults);
        properties.put("enable.auto.commit", false);
        properties.put("auto.offset.reset", "earliest");
        properties.put("allow.auto.create.topics", false);
        return new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    public NewTopic newTopic(String name, int partitions) {
        return new NewTopic(name, partitions, settings.replicationFactor());
    }

    /** Leaves existing topics as they are, so it needs no permission to create topics if all exist. */
    public void createMissing(List<NewTopic> topics) throws IOException, InterruptedException {
        final Admin admin = Admin.create(properties(Map.of()));
        try {
            final Set<String> existing = admin.listTopics().names().get();
            final List<NewTopic> missing = topics.stream()
                    .filter(topic -> !existing.contains(topic.name()))
                    .toList();
            try {
                admin.createTopics(missing.stream()
                                .map(KafkaClients::withCleanElections)
                                .toList())
                        .all()
                        .get();
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof PolicyViolationException
                        || e.getCause() instanceof InvalidConfigurationException)) {
                    throw e;
                }
                admin.createTopics(missing).all().get(); // serverless services do not let clients choose
            }
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw new IOException(
                        "cannot list or create the topics at " + settings.bootstrapServers(), e.getCause());
            }
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    /** An unclean leader election loses acknowledged records, and Amazon MSK allows it by default. */
    private static NewTopic withCleanElections(NewTopic topic) {
        final Map<String, String> configs = new HashMap<>(Objects.requireNonNullElse(topic.configs(), Map.of()));
        configs.put("unclean.leader.election.enable", "false");
        return new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor()).configs(configs);
    }

    public static List<TopicPartition> partitions(KafkaConsumer<?, ?> consumer, String topic) {
        return consumer.partitionsFor(topic).stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    /**
     * Reads a topic's committed records from a time on. The end comes from a {@code read_uncommitted} consumer: the last stable offset
     * could be held back by an open transaction, and hide committed records behind it.
     */
    public void readSince(String topic, Instant since, Consumer<ConsumerRecord<byte[], byte[]>> handler)
            throws IOException {
        try (KafkaConsumer<byte[], byte[]> reader = reader()) {
            final Map<TopicPartition, Long> ends = endOffsets(partitions(reader, topic));
            final Map<TopicPartition, Long> times = new HashMap<>();
            ends.keySet().forEach(partition -> times.put(partition, since.toEpochMilli()));
            reader.assign(ends.keySet());
            final Map<TopicPartition, OffsetAndTimestamp> starts = reader.offsetsForTimes(times);
            ends.forEach((partition, end) -> {
                final OffsetAndTimestamp start = starts.get(partition);
                reader.seek(partition, start == null ? end : start.offset());
            });
            readUpTo(reader, ends, handler);
        }
    }

    /** Returns the value of the last committed record. The last offsets can be transaction markers and aborted records. */
    byte @Nullable [] readLast(TopicPartition partition) throws IOException {
        final Map<TopicPartition, Long> ends = endOffsets(List.of(partition));
        try (KafkaConsumer<byte[], byte[]> reader = reader()) {
            reader.assign(List.of(partition));
            final long first = Objects.requireNonNull(
                    reader.beginningOffsets(List.of(partition)).get(partition));
            long from = Objects.requireNonNull(ends.get(partition));
            final List<byte[]> values = new ArrayList<>();
            for (long step = 64; values.isEmpty() && from > first; step *= 4) {
                from = Math.max(first, from - step);
                reader.seek(partition, from);
                readUpTo(reader, ends, record -> values.add(record.value()));
            }
            return values.isEmpty() ? null : values.getLast();
        }
    }

    /** Aborted and deleted records count too. It needs no permission to read the topic. */
    boolean hasEverHadRecords(String topic) {
        try (KafkaConsumer<byte[], byte[]> consumer = consumer(Map.of("isolation.level", "read_uncommitted"))) {
            return consumer.endOffsets(partitions(consumer, topic)).values().stream()
                    .anyMatch(end -> end > 0);
        }
    }

    private Map<TopicPartition, Long> endOffsets(List<TopicPartition> partitions) {
        try (KafkaConsumer<byte[], byte[]> consumer = consumer(Map.of("isolation.level", "read_uncommitted"))) {
            return consumer.endOffsets(partitions);
        }
    }

    private static void readUpTo(
            KafkaConsumer<byte[], byte[]> reader,
            Map<TopicPartition, Long> ends,
            Consumer<ConsumerRecord<byte[], byte[]>> handler)
            throws IOException {
        final long deadlineNs = System.nanoTime() + READ_TIMEOUT.toNanos();
        while (ends.entrySet().stream().anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("cannot read up to the offsets " + ends + " within " + READ_TIMEOUT.toSeconds()
                        + " s: a broker is down, or another producer has left a transaction open");
            }
            reader.poll(POLL_TIMEOUT).forEach(handler);
        }
    }
}
