package io.lockstep.connect.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.connect.runtime.InstantFormatter;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.InstrumentRef;
import io.lockstep.events.ShardRef;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Writes the same bytes as {@link EventJson#write}, whose data binding would cost more CPU time than producer and broker together. Not
 * thread-safe, and unusable after an exception.
 */
final class EventWriter {
    private static final ObjectMapper MAPPER = EventJson.newMapper();
    private static final int MAX_CACHED = 10_000;

    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final InstantFormatter times = new InstantFormatter();
    private final IdentityHashMap<Object, SerializableString> references = new IdentityHashMap<>();
    private final JsonGenerator json;

    EventWriter() throws IOException {
        json = MAPPER.createGenerator(buffer).setRootValueSeparator(null);
    }

    byte[] write(Event event) throws IOException {
        buffer.reset();
        json.writeStartObject();
        json.writeStringField("event", event.getClass().getSimpleName());
        writeFields(event);
        json.writeEndObject();
        json.flush();
        return buffer.toByteArray();
    }

    private void writeFields(Object record) throws IOException {
        for (final RecordField field : RecordField.allOf(record.getClass())) {
            final Object value = field.getter().apply(record);
            if (value != null && field.isInlined()) {
                writeFields(value);
            } else if (value != null) {
                json.writeFieldName(field.name());
                writeValue(field.isQuoted() ? value.toString() : value);
            }
        }
    }

    private void writeValue(Object value) throws IOException {
        switch (value) {
            case String text -> json.writeString(text);
            case Long number -> json.writeNumber(number);
            case Integer number -> json.writeNumber(number);
            case BigDecimal decimal -> json.writeString(decimal.toPlainString());
            case Enum<?> constant -> json.writeString(constant.name());
            case Boolean flag -> json.writeBoolean(flag);
            case Instant time -> json.writeString(times.format(time));
            case ShardRef _, InstrumentRef _ -> json.writeRawValue(cached(value));
            case Record record -> {
                json.writeStartObject();
                writeFields(record);
                json.writeEndObject();
            }
            case List<?> list -> {
                json.writeStartArray();
                for (final Object element : list) {
                    writeValue(element);
                }
                json.writeEndArray();
            }
            default -> json.writeObject(value);
        }
    }

    /** A stream has one object for each shard and instrument, and their JSON is about half of a record. */
    private SerializableString cached(Object reference) throws IOException {
        SerializableString text = references.get(reference);
        if (text == null) {
            if (references.size() == MAX_CACHED) {
                references.clear();
            }
            text = new SerializedString(new String(MAPPER.writeValueAsBytes(reference), UTF_8));
            references.put(reference, text);
        }
        return text;
    }
}
