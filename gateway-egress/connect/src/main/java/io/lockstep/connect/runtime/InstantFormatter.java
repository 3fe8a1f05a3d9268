package io.lockstep.connect.runtime;

import java.time.Instant;

/** Formats times as {@link Instant#toString} does, but computes the date and the time of day only once a second. Not thread-safe. */
public final class InstantFormatter {
    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private final StringBuilder builder = new StringBuilder();
    private Instant last = Instant.EPOCH;
    private String lastText = last.toString();
    private int secondsLength;

    public String format(Instant time) {
        if (!time.equals(last)) {
            if (secondsLength == 0 || time.getEpochSecond() != last.getEpochSecond()) {
                builder.setLength(0);
                secondsLength = builder.append(Instant.ofEpochSecond(time.getEpochSecond()))
                                .length()
                        - "Z".length();
            }
            builder.setLength(secondsLength);
            appendFraction(time.getNano());
            last = time;
            lastText = builder.append('Z').toString();
        }
        return lastText;
    }

    /** Writes 0, 3, 6 or 9 digits. The added second preserves leading zeros, and its digit becomes the decimal point. */
    private void appendFraction(int nanos) {
        if (nanos > 0) {
            int digits = NANOS_PER_SECOND + nanos;
            while (digits % 1_000 == 0) {
                digits /= 1_000;
            }
            builder.append(digits).setCharAt(secondsLength, '.');
        }
    }
}
