package io.lockstep.edge.view;

import java.nio.charset.StandardCharsets;
import java.util.function.IntToLongFunction;

/** Reads text that the engine stores as UTF-8 in little-endian words, padded with zeros. */
final class PackedText {
    private PackedText() {}

    static String of(int length, IntToLongFunction words) {
        final byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (words.applyAsLong(i / Long.BYTES) >>> (i % Long.BYTES * Byte.SIZE));
        }
        return new String(bytes, StandardCharsets.UTF_8).trim();
    }
}
