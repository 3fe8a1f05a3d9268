package io.lockstep.history.cache;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads candles of any interval, by aggregating a cached interval that divides it. */
public final class Candles {
    private Candles() {}

    /** Among some series, the candles that divide an interval and cover most of a period; of equals, the longest. Null if none divides it. */
    public static @Nullable Series bestSource(
            HistoryCache cache, List<Series> series, long intervalMs, TimeRange period) throws IOException {
        Series best = null;
        long bestMs = -1;
        for (final Series each : series) {
            if (each.kind() == DataKind.CANDLES && intervalMs % each.stepMs() == 0) {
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
     * The first candles that open in a period. A candle that the cache covers only in part is left out.
     *
     * @param intervalMs a multiple of the source's interval; candles are aligned to 1970
     */
    public static List<Row.Candle> read(HistoryCache cache, Series source, long intervalMs, TimeRange period, int limit)
            throws IOException {
        final List<Row.Candle> candles = new ArrayList<>();
        for (final TimeRange covered : cache.coverage(source).ranges()) {
            final TimeRange whole = new TimeRange(
                    Math.ceilDiv(Math.max(covered.fromMs(), period.fromMs()), intervalMs) * intervalMs,
                    Math.min(Math.floorDiv(covered.toMs(), intervalMs), Math.ceilDiv(period.toMs(), intervalMs))
                            * intervalMs);
            if (!whole.isEmpty() && candles.size() < limit) {
                cache.read(source, whole, row -> add(candles, (Row.Candle) row, intervalMs, limit));
            }
        }
        return candles;
    }

    private static boolean add(List<Row.Candle> candles, Row.Candle next, long intervalMs, int limit) {
        final long openMs = TimeRange.step(next.timeMs(), intervalMs).fromMs();
        if (!candles.isEmpty() && candles.getLast().timeMs() == openMs) {
            candles.add(candles.removeLast().followedBy(next));
            return true;
        }
        return candles.size() < limit && candles.add(next.openingAt(openMs));
    }
}
