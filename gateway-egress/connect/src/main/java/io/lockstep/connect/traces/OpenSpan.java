package io.lockstep.connect.traces;

import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A span that has not ended. It is immutable, and is stored with the cursor.
 *
 * @param path identifies it within the cell
 * @param parentPath empty for an order's root span
 * @param attributes by name, without the prefix {@code lockstep.}
 */
record OpenSpan(
        String cell,
        long orderId,
        String name,
        String path,
        String parentPath,
        Instant start,
        Map<String, String> attributes) {
    OpenSpan {
        Stream.of(cell, name, path, parentPath, start).forEach(Objects::requireNonNull);
        attributes = Map.copyOf(attributes);
    }

    /** Begins at the event. The parent is the path without its last part. */
    static OpenSpan of(Event event, long orderId, String name, String path) {
        final String parentPath = path.substring(0, Math.max(0, path.lastIndexOf('/')));
        return new OpenSpan(event.header().cell(), orderId, name, path, parentPath, event.time(), Map.of())
                .with("order_id", orderId)
                .with("log_position", event.position());
    }

    /** Omits an attribute whose value is null. */
    OpenSpan with(String attribute, @Nullable Object value) {
        if (value == null) {
            return this;
        }
        final Map<String, String> more = new HashMap<>(attributes);
        more.put(
                attribute,
                value instanceof BigDecimal number ? number.stripTrailingZeros().toPlainString() : value.toString());
        return new OpenSpan(cell, orderId, name, path, parentPath, start, more);
    }

    /** Moves the start back to a time from another machine's clock. If that clock is ahead, the start stays. */
    OpenSpan since(@Nullable Instant time) {
        return time == null || time.isAfter(start)
                ? this
                : new OpenSpan(cell, orderId, name, path, parentPath, time, attributes);
    }

    /** @param outcome becomes an attribute, and the status message of an error */
    Span end(Instant time, Enum<?> outcome, boolean isError) {
        final Span.Builder span = with("outcome", outcome).end(time).toBuilder();
        if (isError) {
            span.setStatus(Status.newBuilder()
                    .setCode(Status.StatusCode.STATUS_CODE_ERROR)
                    .setMessage(outcome.name()));
        }
        return span.build();
    }

    /** A new leader's clock can be behind the old one's, so the end is never before the start. */
    Span end(Instant time) {
        final Span.Builder span = Span.newBuilder()
                .setTraceId(TraceIds.trace(cell, orderId))
                .setSpanId(TraceIds.span(cell, path))
                .setName(name)
                .setKind(Span.SpanKind.SPAN_KIND_INTERNAL)
                .setStartTimeUnixNano(EpochNanos.of(start))
                .setEndTimeUnixNano(Math.max(EpochNanos.of(start), EpochNanos.of(time)));
        if (!parentPath.isEmpty()) {
            span.setParentSpanId(TraceIds.span(cell, parentPath));
        }
        new TreeMap<>(attributes).forEach((key, value) -> span.addAttributes(attribute("lockstep." + key, value)));
        return span.build();
    }

    static KeyValue attribute(String key, String value) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }
}
