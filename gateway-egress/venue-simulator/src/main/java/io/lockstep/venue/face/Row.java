package io.lockstep.venue.face;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.venue.exchange.common.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An object of an answer. Exchanges write most values as text, and a missing one as empty text. */
public final class Row implements Json.Body {
    private final Map<String, Object> fields = new LinkedHashMap<>();

    public Row put(String name, String value) {
        fields.put(name, value);
        return this;
    }

    /** As text. */
    public Row put(String name, long value) {
        return put(name, Long.toString(value));
    }

    /** As a number. */
    public Row number(String name, long value) {
        fields.put(name, value);
        return this;
    }

    public Row flag(String name, boolean value) {
        fields.put(name, value);
        return this;
    }

    public Row list(String name, List<? extends Json.Body> rows) {
        return object(name, array(rows));
    }

    public Row object(String name, Json.Body row) {
        fields.put(name, row);
        return this;
    }

    /** Empty where it has none. */
    public String text(String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    /** All it says but for some fields, to see whether something changed. */
    public List<String> values(Set<String> without) {
        final Map<String, Object> others = new LinkedHashMap<>(fields);
        others.keySet().removeAll(without);
        return others.values().stream()
                .map(value -> value instanceof Json.Body body
                        ? new String(Json.bytes(body), StandardCharsets.UTF_8)
                        : value.toString())
                .toList();
    }

    /** Fields that are always there, and say nothing here. */
    public Row empty(String names) {
        for (final String name : names.split(" ")) {
            fields.put(name, "");
        }
        return this;
    }

    /** The same with all that another has. */
    public Row and(Row other) {
        fields.putAll(other.fields);
        return this;
    }

    @Override
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        for (final Map.Entry<String, Object> each : fields.entrySet()) {
            json.writeFieldName(each.getKey());
            switch (each.getValue()) {
                case String text -> json.writeString(text);
                case Long number -> json.writeNumber(number);
                case Boolean flag -> json.writeBoolean(flag);
                case Json.Body body -> body.write(json);
                default -> throw new IllegalStateException(each.getKey());
            }
        }
        json.writeEndObject();
    }

    public static Json.Body array(List<? extends Json.Body> rows) {
        return json -> {
            json.writeStartArray();
            for (final Json.Body row : rows) {
                row.write(json);
            }
            json.writeEndArray();
        };
    }

    public static Json.Body texts(List<String> values) {
        return array(values.stream()
                .<Json.Body>map(value -> json -> json.writeString(value))
                .toList());
    }

    public byte[] bytes() {
        return Json.bytes(this);
    }
}
