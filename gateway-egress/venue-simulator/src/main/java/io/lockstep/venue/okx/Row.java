package io.lockstep.venue.okx;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.venue.exchange.common.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An object of an answer. OKX writes nearly all of its values as text, and what there is not as an empty one. */
final class Row implements Json.Body {
    private final Map<String, Object> fields = new LinkedHashMap<>();

    Row put(String name, String value) {
        fields.put(name, value);
        return this;
    }

    /** As text. */
    Row put(String name, long value) {
        return put(name, Long.toString(value));
    }

    /** As a number. */
    Row number(String name, long value) {
        fields.put(name, value);
        return this;
    }

    Row flag(String name, boolean value) {
        fields.put(name, value);
        return this;
    }

    Row list(String name, List<? extends Json.Body> rows) {
        return object(name, array(rows));
    }

    Row object(String name, Json.Body row) {
        fields.put(name, row);
        return this;
    }

    /** Empty where it has none. */
    String text(String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    /** All it says but for some fields, to see whether something changed. */
    List<String> values(Set<String> without) {
        final Map<String, Object> others = new LinkedHashMap<>(fields);
        others.keySet().removeAll(without);
        return others.values().stream()
                .map(value -> value instanceof Json.Body body
                        ? new String(Json.bytes(body), StandardCharsets.UTF_8)
                        : value.toString())
                .toList();
    }

    /** Fields that are always there, and say nothing here. */
    Row empty(String names) {
        for (final String name : names.split(" ")) {
            fields.put(name, "");
        }
        return this;
    }

    /** The same with all that another has. */
    Row and(Row other) {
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

    static Json.Body array(List<? extends Json.Body> rows) {
        return json -> {
            json.writeStartArray();
            for (final Json.Body row : rows) {
                row.write(json);
            }
            json.writeEndArray();
        };
    }

    byte[] bytes() {
        return Json.bytes(this);
    }
}
