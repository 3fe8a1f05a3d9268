package io.lockstep.statemachine.wire;

import io.lockstep.codecs.ReasonText;
import io.lockstep.codecs.log.CorrectionRequestedDecoder;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** An operator's reason in a message. The engine keeps one character for each byte, so any bytes survive a snapshot. */
public final class ReasonBytes {
    private static final int LENGTH = CorrectionRequestedDecoder.reasonLength();

    private ReasonBytes() {}

    static String read(DirectBuffer buffer, int offset) {
        final StringBuilder reason = new StringBuilder();
        for (int i = 0; i < LENGTH && buffer.getByte(offset + i) != 0; i++) {
            reason.append((char) Byte.toUnsignedInt(buffer.getByte(offset + i)));
        }
        return reason.toString();
    }

    static void put(MutableDirectBuffer buffer, int offset, String reason) {
        for (int i = 0; i < LENGTH; i++) {
            buffer.putByte(offset + i, i < reason.length() ? (byte) reason.charAt(i) : 0);
        }
    }

    /** The engine's form as one line of text. */
    public static String text(String reason) {
        return ReasonText.oneLine(new String(reason.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
    }
}
