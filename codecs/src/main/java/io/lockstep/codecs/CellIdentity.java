package io.lockstep.codecs;

import java.util.HexFormat;

/** The 64-bit number that distinguishes a cell from every other. It is assigned once, in the log, and shown as 16 hex digits. */
public final class CellIdentity {
    /** A cell below behaviour level 6, or one that has not elected its first leader. */
    public static final long NONE = 0;

    /** Odd, so that multiplication maps different times to different identities. */
    private static final long SCRAMBLE = 0x9E3779B97F4A7C15L;

    private CellIdentity() {}

    /** @param timeNs of the log entry at which the identity is assigned */
    public static long at(long timeNs) {
        return timeNs * SCRAMBLE;
    }

    /** Empty for {@link #NONE}. */
    public static String format(long identity) {
        return identity == NONE ? "" : HexFormat.of().toHexDigits(identity);
    }

    /** @throws IllegalArgumentException unless the text is empty or 16 hex digits */
    public static long parse(String text) {
        final String digits = text.strip().replace("\"", "");
        if (!digits.matches("([0-9a-fA-F]{16})?")) {
            throw new IllegalArgumentException("a cell identity has 16 hex digits, but is \"" + digits
                    + "\": copy cellIdentity from a member's /status");
        }
        return digits.isEmpty() ? NONE : HexFormat.fromHexDigitsToLong(digits);
    }
}
