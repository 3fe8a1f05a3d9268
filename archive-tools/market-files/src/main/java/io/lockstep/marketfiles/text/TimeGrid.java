package io.lockstep.marketfiles.text;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The times at which the candles of a usual interval begin. Rows that carry an exchange's funding times, or the time at which a script
 * received them, are slightly off that grid.
 *
 * @param stepNs at most 15 minutes, so that the grid fits every time zone
 */
record TimeGrid(long stepNs, long toleranceNs) {
    static final TimeGrid NONE = new TimeGrid(1, 0);

    private static final List<Long> USUAL_INTERVALS_NS = Stream.of(
                    1, 3, 5, 15, 30, 60, 120, 180, 240, 360, 480, 720, 1_440, 4_320, 10_080)
            .map(minutes -> Duration.ofMinutes(minutes).toNanos())
            .toList();
    private static final long MAX_STEP_NS = Duration.ofMinutes(15).toNanos();
    private static final long MAX_TOLERANCE_NS = Duration.ofMinutes(2).toNanos();
    private static final int TOLERANCES_PER_INTERVAL = 20;

    /** The grid of the usual interval that most of these times fit. Times that are all early are the ends of candles, and fit none. */
    static TimeGrid of(List<Long> timesNs) {
        final long[] steps = IntStream.range(1, timesNs.size())
                .mapToLong(i -> Math.abs(timesNs.get(i) - timesNs.get(i - 1)))
                .filter(step -> step > 0)
                .sorted()
                .toArray();
        for (final long intervalNs : USUAL_INTERVALS_NS) {
            final TimeGrid grid = new TimeGrid(
                    Math.min(intervalNs, MAX_STEP_NS),
                    Math.min(intervalNs / TOLERANCES_PER_INTERVAL, MAX_TOLERANCE_NS));
            if (steps.length > 0
                    && Math.abs(steps[(steps.length - 1) / 2] - intervalNs) <= 2 * grid.toleranceNs
                    && grid.isFitFor(timesNs)) {
                return grid;
            }
        }
        return NONE;
    }

    private boolean isFitFor(List<Long> timesNs) {
        final long count =
                timesNs.stream().filter(each -> fit(each) % stepNs == 0).count();
        return 10 * count >= 9L * timesNs.size()
                && timesNs.stream().anyMatch(each -> Math.floorMod(each, stepNs) <= toleranceNs);
    }

    /** The nearest time of the grid if that is within the tolerance, and otherwise the same time. */
    long fit(long timeNs) {
        final long offsetNs = Math.floorMod(timeNs + toleranceNs, stepNs) - toleranceNs;
        return offsetNs <= toleranceNs ? timeNs - offsetNs : timeNs;
    }
}
