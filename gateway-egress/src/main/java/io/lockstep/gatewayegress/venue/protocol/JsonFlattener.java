package io.lockstep.gatewayegress.venue.protocol;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.gatewayegress.venue.protocol.JsonLayout.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON values into {@link FlatJson}. A venue repeats a few message types, so paths and layouts are cached. The values stay in
 * reused buffers. Not thread-safe.
 */
final class JsonFlattener {
    /** Bounds the memory that stays in use between documents, in characters. */
    private static final int MAX_RETAINED = 256 * 1024;

    /** A node in the tree of all cached paths. */
    private final class Path {
        private final String text;
        private final Part value;
        private final Map<Object, Path> children = new HashMap<>();
        private Part array;

        Path(String text) {
            this.text = text;
            value = Part.value(text);
            array = new Part(text, 0);
            cachedChars += text.length() + 1;
        }

        Part arrayOf(int size) {
            if (array.arraySize() != size) {
                array = new Part(text, size);
            }
            return array;
        }

        /** @param key a field's name or an element's index */
        Path child(Object key) {
            Path child = children.get(key);
            if (child == null) {
                child = new Path(text.isEmpty() && key instanceof String name ? name : text + "." + key);
                children.put(key, child);
            }
            return child;
        }
    }

    private long cachedChars;
    private final Path root = new Path("");
    private final Map<List<Part>, JsonLayout> layouts = new HashMap<>();
    private final List<Part> parts = new ArrayList<>();
    private final StringBuilder values = new StringBuilder();
    private final IntArrayList ends = new IntArrayList();
    private @Nullable FlatJson last;

    /** Whether the caller should replace this instance, to release its memory. */
    boolean isFull() {
        return cachedChars + values.capacity() + parts.size() > MAX_RETAINED;
    }

    /** Reads the value that starts at the parser's current token. The result is valid until the next call. */
    FlatJson read(JsonParser parser) throws IOException {
        if (last != null) {
            last.expire();
        }
        parts.clear();
        values.setLength(0);
        ends.clear();
        readValue(parser, root);
        JsonLayout layout = layouts.get(parts);
        if (layout == null) {
            layout = new JsonLayout(parts);
            layouts.put(new ArrayList<>(parts), layout);
            parts.forEach(part -> cachedChars += part.path().length() + 1);
        }
        last = new FlatJson(layout, values, ends);
        return last;
    }

    private void readValue(JsonParser parser, Path path) throws IOException {
        final JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                final Path field = path.child(parser.currentName());
                parser.nextToken();
                readValue(parser, field);
            }
        } else if (token == JsonToken.START_ARRAY) {
            int size = 0;
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                readValue(parser, path.child(size++));
            }
            parts.add(path.arrayOf(size));
            if (size == 0) {
                values.append(FlatJson.EMPTY_ARRAY);
                endValue(path);
            }
        } else if (token == null) {
            throw new IOException("the venue's message contains no JSON document");
        } else if (token != JsonToken.VALUE_NULL) {
            // Jackson itself checks the length only when it builds a String.
            parser.streamReadConstraints().validateStringLength(parser.getTextLength());
            values.append(parser.getTextCharacters(), parser.getTextOffset(), parser.getTextLength());
            endValue(path);
        }
    }

    private void endValue(Path path) {
        parts.add(path.value);
        ends.addInt(values.length());
    }
}
