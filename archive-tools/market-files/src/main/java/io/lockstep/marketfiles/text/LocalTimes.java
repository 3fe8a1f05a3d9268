package io.lockstep.marketfiles.text;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.List;

/** Turns the time on a wall into the time everywhere. */
final class LocalTimes {
    private static final long SECOND_NS = 1_000_000_000;

    /** Clocks are set forward and back at quarters of an hour, if at all. */
    private static final long QUARTER_NS = 900 * SECOND_NS;

    private final ZoneId zone;
    private final ZoneRules rules;
    private long quarter = Long.MIN_VALUE;
    private long offsetNs;

    /** In the hour that a clock shows twice: the second of the two offsets. Otherwise the same. */
    private long secondOffsetNs;

    private long lastNs = Long.MIN_VALUE;

    LocalTimes(ZoneId zone) {
        this.zone = zone;
        this.rules = zone.getRules();
    }

    /**
     * An hour that a clock shows twice, when it is set back, is the first of both until time would go back.
     *
     * @throws IllegalArgumentException for an hour that was left out when the clock was set forward
     */
    long toUtc(long localNs) {
        final long newQuarter = Math.floorDiv(localNs, QUARTER_NS);
        if (newQuarter != quarter) {
            findOffsets(localNs);
            quarter = newQuarter;
        }
        final long first = localNs - offsetNs;
        lastNs = first < lastNs ? localNs - secondOffsetNs : first;
        return lastNs;
    }

    /** The other instant at which the clock showed the latest time; the same instant outside the repeated hour. */
    long alternativeNs(long localNs) {
        return lastNs == localNs - offsetNs ? localNs - secondOffsetNs : localNs - offsetNs;
    }

    private void findOffsets(long localNs) {
        final LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(localNs, SECOND_NS), 0, ZoneOffset.UTC);
        final List<ZoneOffset> offsets = rules.getValidOffsets(time);
        if (offsets.isEmpty()) {
            throw new IllegalArgumentException(
                    time + " does not exist in " + zone + " because of daylight saving time; check --zone");
        }
        offsetNs = offsets.getFirst().getTotalSeconds() * SECOND_NS;
        secondOffsetNs = offsets.getLast().getTotalSeconds() * SECOND_NS;
    }
}
