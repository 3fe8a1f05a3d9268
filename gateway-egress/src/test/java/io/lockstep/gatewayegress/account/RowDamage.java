package io.lockstep.gatewayegress.account;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** What can be wrong with a field of a row in a venue's response. */
enum RowDamage {
    MISSING(""),
    NULL("null"),
    BOOLEAN("true"),
    OBJECT("{\"a\":1}"),
    ARRAY("[]"),
    EMPTY("\"\""),
    GARBAGE("\"x?\""),
    HUGE_NUMBER("9".repeat(2_000)),
    HUGE_TEXT('"' + "9".repeat(20_000) + '"'),
    DEEP("[".repeat(2_000) + "]".repeat(2_000));

    private static final JsonFactory JSON = new JsonFactory();

    private record Span(int start, int end) {}

    private final String value;

    RowDamage(String value) {
        this.value = value;
    }

    /** Whether a reader cannot tell it from an optional field that was left out. */
    boolean isOmission() {
        return this == MISSING || this == NULL || this == OBJECT || this == EMPTY || this == DEEP;
    }

    /** Damages a field of the first row that contains all words of the marker. */
    String apply(String body, String marker, String field) {
        final Span span = row(body, marker).get(field);
        if (span == null || (this == BOOLEAN && body.startsWith("false", span.end - "false".length()))) {
            return body;
        }
        return body.substring(0, span.start)
                + (this == MISSING ? "\"other\":0" : '"' + field + "\":" + value)
                + body.substring(span.end);
    }

    static Iterable<String> fields(String body, String marker) {
        return row(body, marker).keySet();
    }

    /** The scalar fields of the innermost object that has the marker in one of them. */
    private static Map<String, Span> row(String body, String marker) {
        final Map<Integer, Map<String, Span>> byDepth = new LinkedHashMap<>();
        try (JsonParser json = JSON.createParser(body)) {
            int start = 0;
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                final JsonStreamContext context = json.getParsingContext();
                final int depth = context.getNestingDepth();
                if (token == JsonToken.FIELD_NAME) {
                    start = (int) json.currentTokenLocation().getCharOffset();
                } else if (token.isScalarValue() && context.inObject()) {
                    final int length = json.getText().length() + (token == JsonToken.VALUE_STRING ? 2 : 0);
                    byDepth.computeIfAbsent(depth, _ -> new LinkedHashMap<>())
                            .put(
                                    json.currentName(),
                                    new Span(
                                            start,
                                            (int) json.currentTokenLocation().getCharOffset() + length));
                } else if (token == JsonToken.END_OBJECT) {
                    final Map<String, Span> fields = byDepth.remove(depth + 1);
                    if (fields != null
                            && Stream.of(marker.split(" ", -1))
                                    .allMatch(word -> fields.values().stream()
                                            .anyMatch(span -> body.substring(span.start, span.end)
                                                    .contains(word)))) {
                        return fields;
                    }
                }
            }
            return Map.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
