package io.lockstep.connect.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.lockstep.connect.runtime.InstantFormatter;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.InstrumentRef;
import io.lockstep.events.ShardRef;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.IdentityHashMap;

/** Writes the same bytes as {@link EventJson#write}, but reuses its buffers and the JSON of repeated values. Not thread-safe. */
final class EventWriter {
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final SequenceWriter values;

    EventWriter() throws IOException {
        final ReferenceSerializer references = new ReferenceSerializer();
        values = EventJson.newMapper()
                .registerModule(new SimpleModule("repeated values")
                        .addSerializer(ShardRef.class, references)
                        .addSerializer(InstrumentRef.class, references)
                        .addSerializer(Instant.class, new TimeSerializer()))
                .writer()
                .withRootValueSeparator("")
                .writeValues(buffer);
    }

    /** After an exception, the writer must be discarded. */
    byte[] write(Event event) {
        try {
            buffer.reset();
            values.write(event);
            return buffer.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A stream has one object for each shard and instrument, and their JSON is about half of a record. */
    private static final class ReferenceSerializer extends JsonSerializer<Object> {
        private static final ObjectMapper JSON = EventJson.newMapper();
        private static final int MAX_CACHED = 10_000;

        private final IdentityHashMap<Object, SerializableString> cache = new IdentityHashMap<>();

        @Override
        public void serialize(Object reference, JsonGenerator generator, SerializerProvider provider)
                throws IOException {
            SerializableString json = cache.get(reference);
            if (json == null) {
                if (cache.size() == MAX_CACHED) {
                    cache.clear();
                }
                json = new SerializedString(new String(JSON.writeValueAsBytes(reference), UTF_8));
                cache.put(reference, json);
            }
            generator.writeRawValue(json);
        }
    }

    private static final class TimeSerializer extends JsonSerializer<Instant> {
        private final InstantFormatter times = new InstantFormatter();

        @Override
        public void serialize(Instant time, JsonGenerator generator, SerializerProvider provider) throws IOException {
            generator.writeString(times.format(time));
        }
    }
}
