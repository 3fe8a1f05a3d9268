package io.lockstep.history.cache;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The periods for which a series is complete. A covered period may have no rows, such as an outage of the venue.
 *
 * @param ranges sorted, non-empty, and neither overlapping nor adjacent; the constructor normalises them
 */
public record Coverage(List<TimeRange> ranges) {
    public static final Coverage NONE = new Coverage(List.of());

    public Coverage {
        final List<TimeRange> merged = new ArrayList<>();
        for (final TimeRange range : ranges.stream()
                .filter(each -> !each.isEmpty())
                .sorted(Comparator.comparingLong(TimeRange::fromMs))
                .toList()) {
            if (merged.isEmpty() || merged.getLast().toMs() < range.fromMs()) {
                merged.add(range);
            } else {
                final TimeRange last = merged.removeLast();
                merged.add(new TimeRange(last.fromMs(), Math.max(last.toMs(), range.toMs())));
            }
        }
        ranges = List.copyOf(merged);
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    public Coverage with(List<TimeRange> more) {
        return new Coverage(Stream.concat(ranges.stream(), more.stream()).toList());
    }

    public Coverage within(TimeRange period) {
        return new Coverage(ranges.stream().map(period::intersection).toList());
    }

    /** From the first covered time to the last. The coverage must not be empty. */
    public TimeRange span() {
        return new TimeRange(ranges.getFirst().fromMs(), ranges.getLast().toMs());
    }

    public long lengthMs() {
        return ranges.stream().mapToLong(TimeRange::lengthMs).sum();
    }

    /** The parts of a period that are not covered. */
    public List<TimeRange> gaps(TimeRange period) {
        final List<TimeRange> gaps = new ArrayList<>();
        long atMs = period.fromMs();
        for (final TimeRange range : within(period).ranges) {
            gaps.add(new TimeRange(atMs, range.fromMs()));
            atMs = range.toMs();
        }
        gaps.add(new TimeRange(atMs, period.toMs()));
        return new Coverage(gaps).ranges;
    }

    /** Lists the first few of some periods. */
    public static String text(List<TimeRange> periods) {
        final int shown = 3;
        return periods.stream().limit(shown).map(TimeRange::toString).collect(Collectors.joining(", "))
                + (periods.size() > shown ? " and " + (periods.size() - shown) + " more" : "");
    }
}
