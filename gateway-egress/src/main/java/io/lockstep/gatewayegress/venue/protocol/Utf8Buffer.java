package io.lockstep.gatewayegress.venue.protocol;

import java.nio.charset.StandardCharsets;

/** Encodes text as UTF-8, without allocation if it is ASCII. Not thread-safe. */
public final class Utf8Buffer {
    private byte[] bytes = new byte[0];

    /** Replaces the content, and returns its length in bytes. */
    public int encode(CharSequence text) {
        final int length = text.length();
        if (bytes.length < length) {
            bytes = new byte[2 * length];
        }
        for (int i = 0; i < length; i++) {
            final char c = text.charAt(i);
            if (c > Byte.MAX_VALUE) {
                bytes = text.toString().getBytes(StandardCharsets.UTF_8);
                return bytes.length;
            }
            bytes[i] = (byte) c;
        }
        return length;
    }

    /** Valid until the next {@link #encode}. */
    public byte[] array() {
        return bytes;
    }
}
