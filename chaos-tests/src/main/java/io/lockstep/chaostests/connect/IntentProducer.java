package io.lockstep.chaostests.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Sends market orders as intents, among them duplicates, expired and malformed records. Each intent has a quantity of its own, by
 * which the venue's ledger reveals a second execution.
 */
final class IntentProducer implements AutoCloseable {
    static final String ID_PREFIX = "intent-";

    /** The quantity grows with each intent, and must stay within the shard's limits. */
    private static final int MAX_INTENTS = 3_000;

    private static final int FIRST_QUANTITY = 101;
    private static final int QUANTITY_SCALE = 4;

    private final KafkaProducer<byte[], byte[]> producer;
    private final Map<String, BigDecimal> quantities = new LinkedHashMap<>();
    private final Set<String> expired = new HashSet<>();
    private int deadLetters;
    private volatile @Nullable Exception failure;

    IntentProducer(String bootstrapServers) {
        final Map<String, Object> properties = new HashMap<>();
        properties.put("bootstrap.servers", bootstrapServers);
        properties.put("delivery.timeout.ms", 180_000);
        properties.put("enable.metrics.push", false);
        // Otherwise the producer drops its metadata while the broker is down, and send blocks.
        properties.put("metadata.recovery.strategy", "none");
        producer = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
    }

    static String intent(String id, Instant expiresAt, String fields) {
        return "{\"intentId\":\"" + id + "\",\"expiresAt\":\"" + expiresAt + "\"," + fields + "}";
    }

    static String marketOrder(String side, BigDecimal quantity) {
        return "\"action\":\"place\",\"shard\":\"" + ConnectedCell.INTENT_SHARD + "\",\"side\":\"" + side
                + "\",\"quantity\":\"" + quantity + '"';
    }

    void send(int count) {
        for (int i = 0; i < count && quantities.size() < MAX_INTENTS; i++) {
            final int number = quantities.size();
            final String id = ID_PREFIX + number;
            final BigDecimal quantity = BigDecimal.valueOf(FIRST_QUANTITY + number, QUANTITY_SCALE);
            final boolean isExpired = number % 10 == 9;
            final String json = intent(
                    id,
                    Instant.now().plusSeconds(isExpired ? -1 : 300),
                    marketOrder(number % 2 == 0 ? "BUY" : "SELL", quantity));
            quantities.put(id, quantity);
            write(id, json);
            if (isExpired) {
                expired.add(id);
            } else if (number % 5 == 1) {
                write("copy-" + number, number % 10 == 1 ? json : json.substring(1));
                deadLetters++;
            }
        }
    }

    private void write(String key, String value) {
        producer.send(new ProducerRecord<>("cmd.order.v1", key.getBytes(UTF_8), value.getBytes(UTF_8)), (_, error) -> {
            if (error != null) {
                failure = error;
            }
        });
    }

    /** Waits until Kafka has all records. */
    void flush() throws IOException {
        producer.flush();
        if (failure != null) {
            throw new IOException("an intent could not be written to Kafka", failure);
        }
    }

    /** The quantity of each intent, by its id. */
    Map<String, BigDecimal> quantities() {
        return quantities;
    }

    /** The intents that had expired when they were sent. */
    Set<String> expired() {
        return expired;
    }

    int deadLetters() {
        return deadLetters;
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
