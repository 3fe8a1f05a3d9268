package io.lockstep.gatewayingress.feed.protocol;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** A JSON parser cannot continue after a value that exceeds its limits, so one such value would cost a whole list. */
public final class OversizedValues {
    private static final String SEPARATORS = "{}[]\",: \t\r\n";

    private OversizedValues() {}

    /**
     * Copies a document, and replaces each value that is too long or too deep. A field name that is too long becomes empty.
     *
     * @param replacement a JSON value
     * @throws StreamConstraintsException if the document itself is too long
     */
    public static byte[] replace(byte[] json, int length, StreamReadConstraints limits, String replacement)
            throws StreamConstraintsException {
        limits.validateDocumentLength(length);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        int depth = 0;
        int start = 0;
        while (start < length) {
            final int step = depthStep(json[start]);
            final boolean isTooDeep = step > 0 && depth >= limits.getMaxNestingDepth();
            final int end = isTooDeep ? containerEnd(json, start, length) : tokenEnd(json, start, length);
            final boolean isName = json[start] == '"' && isBeforeColon(json, end, length);
            final int maxLength = json[start] != '"'
                    ? limits.getMaxNumberLength()
                    : 2 + (isName ? limits.getMaxNameLength() : limits.getMaxStringLength());
            if (isTooDeep || end - start > maxLength) {
                out.writeBytes((isName ? "\"\"" : replacement).getBytes(StandardCharsets.UTF_8));
            } else {
                out.write(json, start, end - start);
                depth += step;
            }
            start = end;
        }
        return out.toByteArray();
    }

    private static int depthStep(byte first) {
        return switch (first) {
            case '{', '[' -> 1;
            case '}', ']' -> -1;
            default -> 0;
        };
    }

    private static int containerEnd(byte[] json, int start, int length) {
        int end = start + 1;
        for (int depth = 1; depth > 0 && end < length; end = tokenEnd(json, end, length)) {
            depth += depthStep(json[end]);
        }
        return end;
    }

    private static int tokenEnd(byte[] json, int start, int length) {
        int end = start + 1;
        if (json[start] == '"') {
            while (end < length && json[end] != '"') {
                end += json[end] == '\\' ? 2 : 1;
            }
            return Math.min(length, end + 1);
        }
        while (end < length && SEPARATORS.indexOf(json[start]) < 0 && SEPARATORS.indexOf(json[end]) < 0) {
            end++;
        }
        return end;
    }

    private static boolean isBeforeColon(byte[] json, int from, int length) {
        int next = from;
        while (next < length && Character.isWhitespace(json[next])) {
            next++;
        }
        return next < length && json[next] == ':';
    }
}
