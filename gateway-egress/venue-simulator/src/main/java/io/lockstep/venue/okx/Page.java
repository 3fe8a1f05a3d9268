package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Which part of a list is wanted: the latest come first, at most a hundred, those behind a number that was told before.
 *
 * @param after only what is older than this number
 * @param before only what is newer than this number
 */
record Page(long after, long before, long beginMs, long endMs, int limit) {
    private static final int MOST = 100;

    /**
     * A line of a list, which is written only where it is on the page.
     *
     * @param number by which the list is paged, and by which the next page is asked for
     */
    record Line(long number, long timeNs, Supplier<Row> row) {}

    static Page of(Args args) throws Refusal {
        return new Page(
                args.number("after", Long.MAX_VALUE),
                args.number("before", -1),
                args.number("begin", 0),
                args.number("end", Long.MAX_VALUE),
                Math.clamp(args.number("limit", MOST), 1, MOST));
    }

    private boolean isWanted(Line line) {
        final long timeMs = VenueTime.toMs(line.timeNs);
        return line.number < after && line.number > before && timeMs >= beginMs && timeMs <= endMs;
    }

    /**
     * Adds what is wanted of a list that has the oldest first, and no more than a page.
     *
     * @param reader makes none, one or more lines of an element
     */
    <T> void addTo(List<Line> lines, List<T> oldestFirst, Function<T, List<Line>> reader) {
        int added = 0;
        for (int i = oldestFirst.size() - 1; i >= 0 && added < limit; i--) {
            for (final Line line : reader.apply(oldestFirst.get(i))) {
                if (VenueTime.toMs(line.timeNs) < beginMs || line.number <= before) {
                    return; // all others are older still
                }
                if (isWanted(line)) {
                    lines.add(line);
                    added++;
                }
            }
        }
    }

    /** The page, of lines in any order. */
    List<Row> cut(List<Line> lines) {
        final List<Line> latestFirst = new ArrayList<>(lines);
        latestFirst.sort(Comparator.comparingLong(Line::number).reversed());
        return latestFirst.stream().limit(limit).map(line -> line.row().get()).toList();
    }
}
