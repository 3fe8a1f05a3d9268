package io.lockstep.codecs;

import io.lockstep.codecs.log.CorrectionRequestedEncoder;
import java.nio.charset.StandardCharsets;

/** The reason that an operator gives for a correction or a tolerance. */
public final class ReasonText {
    private ReasonText() {}

    /**
     * Prepares a reason for a message.
     *
     * @throws IllegalArgumentException if it is blank or too long
     */
    public static String checked(String text) {
        final String reason = oneLine(text).strip();
        final int bytes = reason.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > CorrectionRequestedEncoder.reasonLength()) {
            throw new IllegalArgumentException("the reason must have 1 to " + CorrectionRequestedEncoder.reasonLength()
                    + " bytes, but has " + bytes + ". Name the cause briefly, for example a transaction id");
        }
        return reason;
    }

    /** Replaces control characters, so that a reason cannot forge lines in a log or a terminal. */
    public static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}]", " ");
    }
}
