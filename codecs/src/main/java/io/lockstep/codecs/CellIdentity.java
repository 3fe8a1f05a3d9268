package io.lockstep.codecs;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** The 64-bit number that distinguishes a cell from every other. It is assigned once, in the log, and shown as 16 hex digits. */
public final class CellIdentity {
    /** A cell below behaviour level 6, or one that has not elected its first leader. */
    public static final long NONE = 0;

    /**
     * A flag in the application version of a log's first term: the identity was chosen in advance, and follows in the principal of the
     * first session. That is the first log entry with bytes of the leader's choice.
     */
    public static final int FOLLOWS_FIRST_TERM = 1 << 8;

    private static final String PRINCIPAL_SUFFIX = " cell=";

    /** Odd, so that multiplication maps different times to different identities. */
    private static final long SCRAMBLE = 0x9E3779B97F4A7C15L;

    private CellIdentity() {}

    /** @param timeNs of the log entry at which the identity is assigned */
    public static long at(long timeNs) {
        return timeNs * SCRAMBLE;
    }

    public static byte[] appendTo(byte[] encodedPrincipal, long identity) {
        return (ascii(encodedPrincipal) + PRINCIPAL_SUFFIX + format(identity)).getBytes(StandardCharsets.US_ASCII);
    }

    public static byte[] removeFrom(byte[] encodedPrincipal) {
        final int suffix = ascii(encodedPrincipal).indexOf(PRINCIPAL_SUFFIX);
        return suffix < 0 ? encodedPrincipal : Arrays.copyOf(encodedPrincipal, suffix);
    }

    /** The identity that {@link #appendTo} added, or {@link #NONE}. */
    public static long in(byte[] encodedPrincipal) {
        final String[] parts = ascii(encodedPrincipal).split(PRINCIPAL_SUFFIX, -1);
        return parts.length == 2 && parts[1].matches("[0-9a-f]{16}") ? parse(parts[1]) : NONE;
    }

    private static String ascii(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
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
