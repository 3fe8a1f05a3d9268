package io.lockstep.statemachine.hosting;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The offsets of one time zone. Lookups allocate nothing. */
final class ZoneRule {
    private static final int HOUR = 3_600;
    private static final Pattern OFFSET = Pattern.compile("UTC([+-])(0?[0-9]|1[0-4])(?::([0-5][0-9]))?");

    /** When the offset changes, in seconds since 1970, ascending. */
    private final long[] transitions;

    /** In seconds: before each transition, and after the last. */
    private final int[] offsets;

    ZoneRule(long[] transitions, int[] offsets) {
        this.transitions = transitions;
        this.offsets = offsets;
    }

    /** @param name an IANA zone, or an offset such as {@code UTC+05:30} */
    static ZoneRule parse(String name) {
        final Matcher parts = OFFSET.matcher(name);
        if (!parts.matches()) {
            return ZoneTable.find(name);
        }
        final int seconds = Integer.parseInt(parts.group(2)) * HOUR
                + (parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)) * 60);
        return new ZoneRule(new long[0], new int[] {parts.group(1).equals("-") ? -seconds : seconds});
    }

    int offsetSeconds(long epochSecond) {
        return offsets[transitionsUpTo(epochSecond)];
    }

    private int transitionsUpTo(long epochSecond) {
        final int index = Arrays.binarySearch(transitions, epochSecond);
        return index >= 0 ? index + 1 : -index - 1;
    }

    /** A local time that the clocks skip is moved by the length of the gap, and one that they repeat is taken the first time. */
    long epochSecond(long localSecond) {
        int next = transitionsUpTo(localSecond - EpochDays.SECONDS);
        while (next < transitions.length
                && localSecond >= transitions[next] + Math.max(offsets[next], offsets[next + 1])) {
            next++;
        }
        return localSecond - offsets[next];
    }
}
