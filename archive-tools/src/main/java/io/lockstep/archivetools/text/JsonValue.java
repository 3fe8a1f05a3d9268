package io.lockstep.archivetools.text;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Records, lists and maps as JSON: a record is an object with its components. What is not known is left out. */
public final class JsonValue {
    private JsonValue() {}

    /** Writes a value of any depth. */
    public static void write(@Nullable Object value, JsonGenerator json) throws IOException {
        switch (value) {
            case null -> json.writeNull();
            case Record known -> {
                json.writeStartObject();
                writeFields(known, json);
                json.writeEndObject();
            }
            case Iterable<?> values -> {
                json.writeStartArray();
                for (final Object each : values) {
                    write(each, json);
                }
                json.writeEndArray();
            }
            case Map<?, ?> values -> {
                json.writeStartObject();
                for (final Map.Entry<?, ?> each : values.entrySet()) {
                    json.writeFieldName(String.valueOf(each.getKey()));
                    write(each.getValue(), json);
                }
                json.writeEndObject();
            }
            case Boolean flag -> json.writeBoolean(flag);
            case Integer number -> json.writeNumber(number);
            case Long number -> json.writeNumber(number);
            default -> json.writeString(value.toString());
        }
    }

    /** Into an object that is begun already. */
    public static void writeFields(Record known, JsonGenerator json) throws IOException {
        for (final RecordComponent component : known.getClass().getRecordComponents()) {
            final Object value = get(known, component);
            if (value != null) {
                json.writeFieldName(component.getName());
                write(value, json);
            }
        }
    }

    private static @Nullable Object get(Record known, RecordComponent component) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(known);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a record tells its own components", e);
        }
    }
}
