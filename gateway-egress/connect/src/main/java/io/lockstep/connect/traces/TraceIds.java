package io.lockstep.connect.traces;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Ids and the sampling decision are hashes of cell and order, so that every reader of a log computes the same ones. */
final class TraceIds {
    private static final int TRACE_ID_BYTES = 16;
    private static final int SPAN_ID_BYTES = 8;

    /** W3C Trace Context takes the last 7 bytes of a trace id as its random value. */
    private static final long RANDOM_RANGE = 1L << 56;

    private TraceIds() {}

    static ByteString trace(String cell, long orderId) {
        return hash(cell + "/" + orderId, TRACE_ID_BYTES);
    }

    /** @param path identifies the span within the cell */
    static ByteString span(String cell, String path) {
        return hash(cell + "/span/" + path, SPAN_ID_BYTES);
    }

    /** A higher rate selects all orders that a lower one does. */
    static boolean isSampled(String cell, long orderId, double rate) {
        final long random =
                trace(cell, orderId).asReadOnlyByteBuffer().getLong(TRACE_ID_BYTES - Long.BYTES) & (RANDOM_RANGE - 1);
        return random >= RANDOM_RANGE - (long) (rate * (double) RANDOM_RANGE);
    }

    private static ByteString hash(String text, int length) {
        try {
            return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, length);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
