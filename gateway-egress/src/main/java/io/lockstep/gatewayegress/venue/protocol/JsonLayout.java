package io.lockstep.gatewayegress.venue.protocol;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The paths and array lengths of a JSON document, shared by all documents that have the same ones in the same order. Thread-safe. */
final class JsonLayout {
    static final int MISSING = -1;

    private static final int MAX_SHARED_LENGTH = 24;

    private final Map<String, Integer> indexes = new HashMap<>();
    private final Map<String, Integer> sizes = new HashMap<>();
    private final Map<KnownFields, Map<String, List<String>>> unknown = new ConcurrentHashMap<>();
    private final Map<String, Map<String, String>> joined = new ConcurrentHashMap<>();

    /** The short value that was last read at each position. A race between threads only costs a copy. */
    private final @Nullable String[] lastValues;

    /** A value, or the end of an array, in a document. */
    record Part(String path, int arraySize) {
        static Part value(String path) {
            return new Part(path, MISSING);
        }
    }

    /** @param parts in document order; the last occurrence of a repeated path counts */
    JsonLayout(List<Part> parts) {
        int count = 0;
        for (final Part part : parts) {
            if (part.arraySize == MISSING) {
                indexes.put(part.path, count++);
            } else {
                sizes.put(part.path, part.arraySize);
            }
        }
        lastValues = new @Nullable String[count];
    }

    /** The length of an array, or {@link #MISSING}. */
    int size(String path) {
        return sizes.getOrDefault(path, MISSING);
    }

    /** The position of a path's value in the document, or {@link #MISSING}. */
    int indexOf(String path) {
        return indexes.getOrDefault(path, MISSING);
    }

    /** A substring of a document's values, without a copy if it repeats, as symbols and statuses do. */
    String value(int index, CharSequence values, int start, int end) {
        final String last = lastValues[index];
        if (last != null && last.length() == end - start && startsAt(last, values, start)) {
            return last;
        }
        final String value = values.subSequence(start, end).toString();
        if (value.length() <= MAX_SHARED_LENGTH) {
            lastValues[index] = value;
        }
        return value;
    }

    private static boolean startsAt(String part, CharSequence text, int start) {
        for (int i = 0; i < part.length(); i++) {
            if (part.charAt(i) != text.charAt(start + i)) {
                return false;
            }
        }
        return true;
    }

    String join(String prefix, String name) {
        final Map<String, String> byName = joined.computeIfAbsent(prefix, _ -> new ConcurrentHashMap<>());
        final String path = byName.get(name);
        return path != null ? path : byName.computeIfAbsent(name, prefix::concat);
    }

    Set<String> paths() {
        return Collections.unmodifiableSet(indexes.keySet());
    }

    /** The cached result of {@link KnownFields#unknown}. */
    List<String> unknown(KnownFields fields, String prefix) {
        final Map<String, List<String>> byPrefix = unknown.computeIfAbsent(fields, _ -> new ConcurrentHashMap<>());
        final List<String> cached = byPrefix.get(prefix);
        return cached != null ? cached : byPrefix.computeIfAbsent(prefix, _ -> fields.unknown(paths(), prefix));
    }
}
