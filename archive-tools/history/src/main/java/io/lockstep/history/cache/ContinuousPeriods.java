package io.lockstep.history.cache;

import io.lockstep.marketfiles.events.MarketEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds the periods in which a file's rows have no holes. Published files sometimes end early, or lack hours or days. */
final class ContinuousPeriods {
    /** Venues skip some trade ids, so a jump is a hole only with a pause of this length. */
    private static final long MIN_HOLE_MS = TimeUnit.MINUTES.toMillis(5);

    /** Ids cannot reveal a hole at either end of a file. There, a silence of this many times the longest pause is one. */
    private static final int SILENT_PAUSES = 4;

    private final Series series;
    private final TimeRange part;
    private final List<TimeRange> periods = new ArrayList<>();
    private long lastId;
    private long longestPauseMs;

    ContinuousPeriods(Series series, TimeRange part) {
        this.series = series;
        this.part = part;
    }

    void add(MarketEvent event) {
        final long timeMs = Series.timeMs(event);
        final long pauseMs = periods.isEmpty() ? 0 : timeMs - periods.getLast().toMs();
        final boolean continues = !periods.isEmpty()
                && (series.kind() == DataKind.TRADES
                        ? pauseMs < MIN_HOLE_MS || event.value(0) <= lastId + 1
                        : pauseMs <= 0);
        periods.add(new TimeRange(continues ? periods.removeLast().fromMs() : timeMs, timeMs + series.stepMs()));
        longestPauseMs = Math.max(longestPauseMs, continues ? pauseMs : 0);
        lastId = event.value(0);
    }

    /** The days that have rows. */
    List<TimeRange> days() {
        return periods.stream()
                .flatMap(each -> each.periods(TimeRange::day).stream())
                .map(part::intersection)
                .toList();
    }

    List<TimeRange> withoutHoles() {
        if (series.kind() == DataKind.FUNDING) {
            return days();
        }
        final List<TimeRange> all = new ArrayList<>(periods);
        if (series.kind() == DataKind.TRADES && !periods.isEmpty()) {
            Stream.of(
                            new TimeRange(part.fromMs(), periods.getFirst().fromMs()),
                            new TimeRange(periods.getLast().toMs(), part.toMs()))
                    .filter(silence -> silence.lengthMs() < Math.max(MIN_HOLE_MS, SILENT_PAUSES * longestPauseMs))
                    .forEach(all::add);
        }
        return all;
    }
}
