package io.lockstep.connect.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.commands.CancelOrder;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.json.JsonField;
import io.lockstep.commands.json.RecordBinder;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A request to place or cancel an order. Its JSON is the HTTP API's, plus the fields of {@link Envelope}. */
record Intent(String id, Instant expiresAt, OperatorCommand command) {
    static final int MAX_BYTES = 16_384;

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._:-]{1,128}");

    /** Without a type, these imply it. */
    private static final List<String> TYPE_FIELDS = List.of("price", "stop", "takeProfit", "trailingDistance");

    /** The fields that all intents have. */
    record Envelope(String intentId, Action action, String expiresAt) {}

    enum Action {
        PLACE,
        CANCEL
    }

    /**
     * Checks the form only: the cell's shards and rules are checked at execution.
     *
     * @param maxLifetime an intent must expire before its id is forgotten
     */
    static Intent parse(byte @Nullable [] json, Instant now, Duration maxLifetime) throws InvalidIntentException {
        if (json == null || json.length == 0 || json.length > MAX_BYTES) {
            throw InvalidIntentException.malformed("an intent must be a JSON object of at most " + MAX_BYTES
                    + " bytes, but the record has " + (json == null ? "no value" : json.length + " bytes"));
        }
        try {
            final Map<String, JsonField> fields = new LinkedHashMap<>(RecordBinder.fields(json));
            final Map<String, JsonField> common = new HashMap<>(fields);
            common.keySet().retainAll(Set.of("intentId", "action", "expiresAt"));
            fields.keySet().removeAll(common.keySet());
            final Envelope envelope = RecordBinder.read(Envelope.class, common, Map.of());
            return new Intent(
                    id(envelope),
                    expiry(envelope, now, maxLifetime),
                    switch (envelope.action()) {
                        case PLACE -> order(fields);
                        case CANCEL -> RecordBinder.read(CancelOrder.class, fields, Map.of());
                    });
        } catch (InvalidCommandException e) {
            throw InvalidIntentException.malformed(e.explanation());
        }
    }

    /** A price that the producer failed to calculate must not turn a limit order into a market order. */
    private static PlaceOrder order(Map<String, JsonField> fields) throws InvalidIntentException {
        final PlaceOrder order = RecordBinder.read(PlaceOrder.class, fields, Map.of());
        for (final String name : TYPE_FIELDS) {
            final JsonField field = fields.get(name);
            if (field != null && field.isNull() && order.type() == null && isAtMarket(fields)) {
                throw InvalidIntentException.malformed(
                        "type is required if " + name + " is null: for a market order, add \"type\": \"MARKET\"");
            }
        }
        return order;
    }

    private static boolean isAtMarket(Map<String, JsonField> fields) {
        return TYPE_FIELDS.stream().map(fields::get).allMatch(field -> field == null || field.isNull());
    }

    private static String id(Envelope envelope) throws InvalidIntentException {
        if (!ID.matcher(envelope.intentId()).matches()) {
            throw InvalidIntentException.malformed(
                    "intentId must have 1 to 128 ASCII letters, digits and the characters" + " . _ : - but is "
                            + shown(envelope.intentId()));
        }
        return envelope.intentId();
    }

    private static Instant expiry(Envelope envelope, Instant now, Duration maxLifetime) throws InvalidIntentException {
        final Instant expiresAt;
        try {
            expiresAt = OffsetDateTime.parse(envelope.expiresAt()).toInstant();
        } catch (DateTimeException e) {
            throw InvalidIntentException.malformed("expiresAt must be an ISO 8601 time with a zone, such as"
                    + " 2026-01-31T12:00:05Z, but is " + shown(envelope.expiresAt()));
        }
        if (expiresAt.isAfter(now.plus(maxLifetime))) {
            throw InvalidIntentException.malformed("expiresAt must be at most " + maxLifetime.toMinutes()
                    + " min ahead (kafka.orders.duplicate-window), but is " + expiresAt);
        }
        return expiresAt;
    }

    private static String shown(String text) {
        return new JsonField(JsonToken.VALUE_STRING, text).shown();
    }

    long writerId() {
        return writerId(id);
    }

    /** The log records this digest with the command, which is how a successor recognises an executed intent. */
    static long writerId(String id) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(id.getBytes(UTF_8)))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK lacks SHA-256", e);
        }
    }
}
