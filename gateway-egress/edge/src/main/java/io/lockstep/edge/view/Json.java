package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** JSON as the edge writes it. Amounts are decimal text, so that no reader rounds them. */
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactory();

    /** Writes something. */
    @FunctionalInterface
    public interface Writer {
        void write(JsonGenerator json) throws IOException;
    }

    private Json() {}

    /** One object with these fields. */
    public static byte[] object(Writer fields) {
        return bytes(json -> {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        });
    }

    /** One value. */
    public static byte[] bytes(Writer value) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream(512);
        try (JsonGenerator json = FACTORY.createGenerator(out)) {
            value.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException("memory does not fail", e);
        }
        return out.toByteArray();
    }

    /** Something that is JSON already. */
    public static void raw(JsonGenerator json, byte[] value) throws IOException {
        json.writeRawValue(new String(value, StandardCharsets.UTF_8));
    }

    /** The scalar fields of an object that the edge wrote, as text. */
    public static Map<String, String> scalars(byte[] object) {
        final Map<String, String> fields = new HashMap<>();
        try (JsonParser parser = FACTORY.createParser(object)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                if (parser.nextToken().isScalarValue()) {
                    fields.put(parser.currentName(), parser.getText());
                }
                parser.skipChildren();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the edge wrote invalid JSON", e);
        }
        return fields;
    }

    /** Whether it is one object, and whole. */
    public static boolean isObject(String text) {
        try (JsonParser parser = FACTORY.createParser(text)) {
            return parser.nextToken() == JsonToken.START_OBJECT
                    && parser.skipChildren().currentToken() == JsonToken.END_OBJECT
                    && parser.nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }

    /** The fields of an object that is JSON already, in the one that is being written. */
    static void rawFields(JsonGenerator json, byte[] object) throws IOException {
        json.writeRaw(new String(object, 1, object.length - 2, StandardCharsets.UTF_8));
        json.writeRaw(',');
    }

    /** A moment, to the millisecond. */
    public static String time(long epochNs) {
        return Instant.ofEpochMilli(epochNs / 1_000_000).toString();
    }
}
