package io.lockstep.connect.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.connect.kafka.KafkaClients;
import io.lockstep.connect.kafka.KafkaSink;
import io.lockstep.connect.kafka.KafkaTransactions;
import io.lockstep.connect.runtime.ConnectorState;
import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.EventJson;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns each record of the intent topic into a result or a dead letter, and commits these with the record's offset. */
final class IntentConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(IntentConsumer.class);
    private static final ObjectMapper JSON = EventJson.newMapper();
    private static final List<Header> RESULT_HEADERS = KafkaSink.headers(IntentResult.class.getSimpleName());
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(50);
    private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Results do not wait longer than this for the other intents of their batch. */
    private static final long MAX_RESULT_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A dead letter must stay below the brokers' size limit, or it would block the topic. */
    private static final int MAX_DEAD_LETTER_BYTES = 65_536;

    private final OrderSettings settings;
    private final KafkaTransactions transactions;
    private final KafkaConsumer<byte[], byte[]> intents;
    private final IntentExecutor executor;
    private final ConnectorState state;
    private final RecentIntents recent = new RecentIntents();
    private final Map<Integer, Long> offsets;
    private final List<ProducerRecord<byte[], byte[]>> pending = new ArrayList<>();
    private Instant idsSince;
    private long committedNs;

    IntentConsumer(
            OrderSettings settings,
            KafkaTransactions transactions,
            KafkaConsumer<byte[], byte[]> intents,
            IntentExecutor executor,
            ConnectorState state,
            OrderCursor cursor) {
        this.settings = settings;
        this.transactions = transactions;
        this.intents = intents;
        this.executor = executor;
        this.state = state;
        offsets = new TreeMap<>(cursor.offsets());
        idsSince = cursor.idsSince();
    }

    static Instant now() {
        return EpochNanos.toInstant(ProcessClock.epochNs());
    }

    void run() throws IOException {
        loadRecentResults();
        commit(); // a successor needs a log cursor from before the first command
        while (state.isRunning()) {
            assignNewPartitions();
            for (final ConsumerRecord<byte[], byte[]> record : intents.poll(POLL_TIMEOUT)) {
                if (!state.isRunning()) {
                    break;
                }
                pending.add(process(record));
                offsets.put(record.partition(), record.offset() + 1);
                if (System.nanoTime() - committedNs > MAX_RESULT_DELAY_NS) {
                    commit();
                }
            }
            executor.poll();
            forgetOldIds();
            if (!pending.isEmpty() || System.nanoTime() - committedNs > HEARTBEAT_NS) {
                commit();
            }
        }
    }

    private void loadRecentResults() throws IOException {
        transactions.clients().readSince(settings.resultTopic(), idsSince, record -> {
            try {
                final IntentResult result = JSON.readValue(record.value(), IntentResult.class);
                if (result == null || result.intentId() == null || result.status() == null) {
                    throw new IOException("incomplete result");
                }
                remember(result, Instant.ofEpochMilli(record.timestamp()));
            } catch (IOException | IllegalArgumentException | DateTimeException e) {
                LOG.warn(
                        "skipped offset {} of {}-{}, which is not a result: only the connector may write to this topic",
                        record.offset(),
                        record.topic(),
                        record.partition());
            }
        });
    }

    private void remember(IntentResult result, Instant time) {
        recent.add(Intent.writerId(result.intentId()), time, result.status() == IntentResult.Status.EXPIRED);
    }

    private void assignNewPartitions() {
        final List<TopicPartition> partitions = KafkaClients.partitions(intents, settings.intentTopic());
        if (partitions.size() > intents.assignment().size()) {
            intents.assign(partitions);
            partitions.forEach(partition -> intents.seek(partition, offsets.getOrDefault(partition.partition(), 0L)));
        }
    }

    /** While there is a backlog, its duplicates may be older than the window. */
    private void forgetOldIds() {
        if (state.isRunning()
                && intents.assignment().stream()
                        .allMatch(partition -> intents.currentLag(partition).orElse(1) == 0)) {
            idsSince = now().minus(settings.duplicateWindow());
            recent.forgetBefore(idsSince);
        }
    }

    private ProducerRecord<byte[], byte[]> process(ConsumerRecord<byte[], byte[]> record) throws IOException {
        try {
            final Intent intent = Intent.parse(record.value(), now(), settings.duplicateWindow());
            if (recent.contains(intent.writerId())) {
                throw new InvalidIntentException(
                        InvalidIntentException.Kind.DUPLICATE,
                        "the intent " + intent.id() + " already has a result: use a new intentId for a new intent");
            }
            final IntentResult result = executor.execute(intent);
            final Instant time = now();
            remember(result, time);
            return new ProducerRecord<>(
                    settings.resultTopic(),
                    null,
                    time.toEpochMilli(),
                    intent.id().getBytes(UTF_8),
                    JSON.writeValueAsBytes(result),
                    RESULT_HEADERS);
        } catch (InvalidIntentException e) {
            return deadLetter(record, e);
        }
    }

    private ProducerRecord<byte[], byte[]> deadLetter(
            ConsumerRecord<byte[], byte[]> record, InvalidIntentException error) {
        final List<Header> headers = List.of(
                header("error", error.kind().name()),
                header("reason", String.valueOf(error.getMessage())),
                header("partition", Integer.toString(record.partition())),
                header("offset", Long.toString(record.offset())));
        return new ProducerRecord<>(
                settings.deadLetterTopic(), null, truncated(record.key()), truncated(record.value()), headers);
    }

    private static Header header(String name, String value) {
        return new RecordHeader(name, value.getBytes(UTF_8));
    }

    private static byte @Nullable [] truncated(byte @Nullable [] bytes) {
        return bytes == null ? null : Arrays.copyOf(bytes, Math.min(bytes.length, MAX_DEAD_LETTER_BYTES));
    }

    private void commit() throws IOException {
        final StoredCursor log = executor.checkpoint(recent::contains);
        transactions.commit(pending, new OrderCursor(log, offsets, idsSince));
        executor.acknowledge(log);
        state.onProgress(log.position(), executor.logTimeNs(), pending.size());
        pending.clear();
        committedNs = System.nanoTime();
    }
}
