package io.lockstep.history.cache;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads candles of any interval, by aggregating a cached interval that divides it. */
public final class Candles {
    private static final long WEEK_MS = 7 * TimeRange.DAY_MS;
    private static final long FIRST_MONDAY_MS = 4 * TimeRange.DAY_MS;

    private Candles() {}

    /** The open time of the candle that contains a time. Weeks start on Monday; other lengths count from 1970. */
    public static long floor(long timeMs, long intervalMs) {
        return timeMs - Math.floorMod(timeMs - (intervalMs % WEEK_MS == 0 ? FIRST_MONDAY_MS : 0), intervalMs);
    }

    /** Among some series, the candles that divide an interval and cover most of a period; of equals, the longest. Null if none divides it. */
    public static @Nullable Series bestSource(
            HistoryCache cache, List<Series> series, long intervalMs, TimeRange period) throws IOException {
        return bestSource(cache, series, DataKind.CANDLES, intervalMs, period);
    }

    /** The same for either traded candles or mark prices. */
    public static @Nullable Series bestSource(
            HistoryCache cache, List<Series> series, DataKind kind, long intervalMs, TimeRange period)
            throws IOException {
        Series best = null;
        long bestMs = -1;
        for (final Series each : series) {
            if (each.kind() == kind && intervalMs % each.stepMs() == 0) {
                final long coveredMs = cache.coverage(each).within(period).lengthMs();
                if (best == null || coveredMs > bestMs || (coveredMs == bestMs && each.stepMs() > best.stepMs())) {
                    best = each;
                    bestMs = coveredMs;
                }
            }
        }
        return best;
    }

    /**
     * The first candles that open in a period. A candle that the cache covers only in part is left out, and so is a
     * misaligned one that an earlier release stored.
     *
     * @param intervalMs a multiple of the source's interval
     */
    public static List<Row.Candle> read(HistoryCache cache, Series source, long intervalMs, TimeRange period, int limit)
            throws IOException {
        final List<Row.Candle> candles = new ArrayList<>();
        for (final TimeRange covered : cache.coverage(source).ranges()) {
            final TimeRange whole = new TimeRange(
                    floor(Math.max(covered.fromMs(), period.fromMs()) + intervalMs - 1, intervalMs),
                    floor(Math.min(covered.toMs(), period.toMs() + intervalMs - 1), intervalMs));
            if (!whole.isEmpty() && candles.size() < limit) {
                cache.read(
                        source,
                        whole,
                        row -> row.timeMs() % source.stepMs() != 0
                                || add(candles, (Row.Candle) row, intervalMs, limit));
            }
        }
        return candles;
    }

    private static boolean add(List<Row.Candle> candles, Row.Candle next, long intervalMs, int limit) {
        final long openMs = floor(next.timeMs(), intervalMs);
        if (!candles.isEmpty() && candles.getLast().timeMs() == openMs) {
            candles.add(candles.removeLast().followedBy(next));
            return true;
        }
        return candles.size() < limit && candles.add(next.openingAt(openMs));
    }
}
