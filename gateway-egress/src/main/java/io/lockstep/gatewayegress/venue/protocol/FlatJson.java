package io.lockstep.gatewayegress.venue.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.lockstep.gatewayingress.feed.protocol.OversizedValues;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A JSON document as paths and texts: {@code {"o":{"i":7}}} is "o.i" to "7". Numbers stay text, so that nothing is
 * rounded. Arrays are a list of such documents at the top, and numbered paths below.
 */
public final class FlatJson {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(16)
                    .maxNumberLength(40)
                    .maxStringLength(4_096)
                    .maxDocumentLength(4L * 1024 * 1024)
                    .build())
            .build();

    private static final ThreadLocal<JsonFlattener> FLATTENER = ThreadLocal.withInitial(JsonFlattener::new);

    static final String EMPTY_ARRAY = "[]";

    /** Stands for a value that is too long or too deep. */
    private static final String OVERSIZED = "\uFFFD";

    /** In the year 2261: later there are no nanoseconds. */
    private static final long LAST_MS = 9_200_000_000_000L;

    private final JsonLayout layout;
    private final CharSequence values;
    private final IntArrayList ends;
    private boolean isExpired;

    /**
     * @param values all values in the layout's order, concatenated
     * @param ends the offset after each value
     */
    FlatJson(JsonLayout layout, CharSequence values, IntArrayList ends) {
        this.layout = layout;
        this.values = values;
        this.ends = ends;
    }

    /** Its buffers are about to be reused: reading a value now throws, instead of returning another document's. */
    void expire() {
        isExpired = true;
    }

    private FlatJson copy() {
        return new FlatJson(
                layout, values.toString(), new IntArrayList(ends.toIntArray(), ends.size(), ends.nullValue()));
    }

    /** The document, or each element of the array that it is. @throws IOException where it is not JSON, or too much */
    public static List<FlatJson> parse(String text) throws IOException {
        try {
            return parseWithinLimits(text);
        } catch (StreamConstraintsException _) {
            final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            final byte[] cut =
                    OversizedValues.replace(bytes, bytes.length, JSON.streamReadConstraints(), '"' + OVERSIZED + '"');
            return parseWithinLimits(new String(cut, StandardCharsets.UTF_8));
        }
    }

    private static List<FlatJson> parseWithinLimits(String text) throws IOException {
        final List<FlatJson> documents;
        try (JsonParser parser = JSON.createParser(text)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                documents = List.of(read(parser));
            } else {
                documents = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    documents.add(read(parser));
                }
            }
            if (parser.nextToken() != null) {
                throw new IOException("unexpected data after the JSON document");
            }
        }
        return documents;
    }

    /** Reads what the caller wants of it, within the same bounds. */
    public static JsonParser parser(String text) throws IOException {
        return JSON.createParser(text);
    }

    static JsonParser parser(Reader text) throws IOException {
        return JSON.createParser(text);
    }

    /** @throws IOException where there is not exactly one */
    public static FlatJson only(List<FlatJson> documents) throws IOException {
        if (documents.size() != 1) {
            throw new IOException(documents.size() + " documents instead of one");
        }
        return documents.getFirst();
    }

    /** Reads the value that starts at the parser's current token. */
    private static FlatJson read(JsonParser parser) throws IOException {
        final JsonFlattener flattener = FLATTENER.get();
        try {
            return flattener.read(parser).copy();
        } finally {
            if (flattener.isFull()) {
                FLATTENER.remove();
            }
        }
    }

    /** Reads one element of an array, whose paths start with {@code prefix}. */
    public interface Element<T> {
        T read(FlatJson json, String prefix) throws IOException;
    }

    /** @throws IOException if there is no array at the path */
    public <T> List<T> list(String path, Element<T> element) throws IOException {
        if (layout.size(path) == JsonLayout.MISSING) {
            throw new IOException("no array " + path);
        }
        final List<T> all = new ArrayList<>();
        for (int i = 0; i < size(path); i++) {
            all.add(element.read(this, elementPrefix(path, i)));
        }
        return all;
    }

    /** As {@link #list}, without the elements for which the reader returns nothing. */
    public <T> List<T> present(String path, Element<Optional<T>> element) throws IOException {
        return list(path, element).stream().flatMap(Optional::stream).toList();
    }

    /** The text at a path; empty if there is none. */
    public String optional(String path) {
        return Objects.requireNonNullElse(find(path), "");
    }

    /** Equals {@code prefix + name}, but is cached: for the messages that every order causes. */
    public String path(String prefix, String name) {
        return layout.join(prefix, name);
    }

    /** The start of the paths of an array's element. Most events have one element, whose prefix is cached. */
    public String elementPrefix(String array, int index) {
        return index == 0 ? path(array, ".0.") : array + "." + index + ".";
    }

    public boolean has(String path) {
        return layout.indexOf(path) != JsonLayout.MISSING;
    }

    /** How many elements an array has; 0 where there is none. */
    public int size(String path) {
        return Math.max(0, layout.size(path));
    }

    /** @return null where there is none */
    @Nullable
    public String find(String path) {
        final int index = layout.indexOf(path);
        return index == JsonLayout.MISSING ? null : value(index);
    }

    /** @throws IOException where there is none */
    public String text(String path) throws IOException {
        final String text = value(require(path));
        if (text.equals(OVERSIZED) || text.equals(EMPTY_ARRAY)) {
            throw new IOException(path + " is too long, or is no text");
        }
        return text;
    }

    private String value(int index) {
        return layout.value(index, values, start(index), ends.getInt(index));
    }

    private int require(String path) throws IOException {
        final int index = layout.indexOf(path);
        if (index == JsonLayout.MISSING) {
            throw new IOException("no " + path);
        }
        return index;
    }

    private int start(int index) {
        if (isExpired) {
            throw new IllegalStateException("a WebSocket message was read after the next one had arrived");
        }
        return index == 0 ? 0 : ends.getInt(index - 1);
    }

    /** @throws IOException where there is none, or it is no whole number */
    public long number(String path) throws IOException {
        final int index = require(path);
        try {
            return Long.parseLong(values, start(index), ends.getInt(index), 10);
        } catch (NumberFormatException e) {
            throw new IOException(path + " is not an integer: " + text(path), e);
        }
    }

    /**
     * Nanoseconds since the epoch.
     *
     * @param path of milliseconds
     * @throws IOException where it is no time
     */
    public long timeNs(String path) throws IOException {
        final long ms = number(path);
        if (ms < 0 || ms > LAST_MS) {
            throw new IOException(path + " is not a timestamp: " + ms);
        }
        return TimeUnit.MILLISECONDS.toNanos(ms);
    }

    /** @throws IOException where it is neither true nor false */
    public boolean flag(String path) throws IOException {
        return switch (text(path)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IOException(path + " is neither true nor false: " + text(path));
        };
    }

    /** A copy of the fields below a prefix, in which some have other values. */
    public FlatJson with(String prefix, Map<String, String> values) throws IOException {
        final StringWriter text = new StringWriter();
        try (JsonGenerator copy = JSON.createGenerator(text)) {
            copy.writeStartObject();
            for (final Map.Entry<String, String> field : values.entrySet()) {
                copy.writeStringField(prefix + field.getKey(), field.getValue());
            }
            for (final String path : paths()) {
                if (path.startsWith(prefix) && !values.containsKey(path.substring(prefix.length()))) {
                    copy.writeStringField(path, optional(path));
                }
            }
        }
        return only(parse(text.toString()));
    }

    public Set<String> paths() {
        return layout.paths();
    }

    JsonLayout layout() {
        return layout;
    }
}
