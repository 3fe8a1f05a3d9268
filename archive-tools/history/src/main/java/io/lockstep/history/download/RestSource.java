package io.lockstep.history.download;

import io.lockstep.history.cache.DataKind;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.SeriesWriter;
import io.lockstep.history.cache.TimeRange;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Fills a gap from a REST API, and stores it chunk by chunk, so that an interrupted download resumes at the chunk. A period without
 * rows is recorded as complete, with a warning, unless rows may still appear, or the API also lacks the cached rows beside it.
 */
public final class RestSource implements DownloadSource {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    /** The requests of one venue. */
    public interface Api {
        /** The venue's clock, which decides whether a candle has closed. */
        long serverTimeMs() throws IOException;

        /** How long the venue keeps a kind of data; null if it keeps all. */
        @Nullable
        Duration retention(DataKind kind);

        /** The amount of the base asset in one contract; null if the market does not count contracts. */
        default @Nullable BigDecimal contractSize(Series series) throws IOException {
            return null;
        }

        /**
         * All rows of a period, in any order; rows outside it are ignored.
         *
         * @param period at most a month, or an hour for trades
         * @param progress receives the time that paging has reached
         */
        List<Row> fetch(Series series, TimeRange period, LongConsumer progress) throws IOException;
    }

    /** The venue no longer serves a period, although {@link Api#retention} includes it. */
    public static final class ExpiredException extends IOException {
        private static final long serialVersionUID = 1;

        public ExpiredException(String message) {
            super(message);
        }
    }

    private final Api api;

    public RestSource(Api api) {
        this.api = api;
    }

    @Override
    public void fill(SeriesWriter writer, TimeRange gap, DownloadListener listener) throws IOException {
        final Series series = writer.series();
        final long nowMs = api.serverTimeMs();
        final Duration retention = api.retention(series.kind());
        final long oldestMs = retention == null ? 0 : nowMs - retention.toMillis();
        if (retention != null && gap.fromMs() < oldestMs) {
            listener.onWarning("the API of " + series.venue() + " has " + series.kind() + " of the last "
                    + retention.toDays() + " days only");
        }
        final TimeRange available = series.aligned(gap.intersection(new TimeRange(oldestMs, nowMs)));
        final LongFunction<TimeRange> chunks =
                series.kind() == DataKind.TRADES ? atMs -> TimeRange.step(atMs, HOUR_MS) : series::partition;
        final BigDecimal contractSize = api.contractSize(series);
        if (contractSize != null) {
            writer.setContractSize(contractSize);
        }
        boolean hasServed = false;
        for (final TimeRange whole : available.periods(chunks)) {
            final TimeRange chunk = whole.intersection(available);
            final List<Row> fetched;
            try {
                fetched = api.fetch(series, chunk, atMs -> listener.onStep("API, " + TimeRange.text(atMs)));
            } catch (ExpiredException e) {
                continue; // the result lists the period as missing
            }
            final List<Row> rows = fetched.stream()
                    .filter(row -> chunk.contains(row.timeMs()))
                    .distinct()
                    .sorted(Comparator.comparingLong(Row::timeMs)
                            .thenComparingLong(row -> row instanceof Row.Trade trade ? trade.id() : 0))
                    .toList();
            final TimeRange settled = chunk.endingBy(settledUntilMs(series, rows, nowMs));
            final long firstMs =
                    rows.isEmpty() ? settled.toMs() : rows.getFirst().timeMs();
            final boolean beginsEmpty =
                    rows.isEmpty() ? !settled.isEmpty() : firstMs - chunk.fromMs() >= spacingMs(series);
            final boolean isBelieved = hasServed || !beginsEmpty || servesNeighbours(writer, gap, oldestMs);
            final TimeRange complete = isBelieved ? settled : new TimeRange(firstMs, settled.toMs());
            writer.addComplete(complete, rows);
            noteEmptyPeriods(writer, complete, rows);
            hasServed |= !rows.isEmpty();
        }
    }

    private static void noteEmptyPeriods(SeriesWriter writer, TimeRange period, List<Row> rows) {
        long fromMs = period.fromMs();
        for (int i = 0; i <= rows.size(); i++) {
            final long toMs = i < rows.size() ? rows.get(i).timeMs() : period.toMs();
            if (toMs - fromMs >= spacingMs(writer.series())) {
                writer.noteEmpty(new TimeRange(fromMs, toMs));
            }
            fromMs = toMs + writer.series().stepMs();
        }
    }

    /** A period of this length usually has a row. */
    private static long spacingMs(Series series) {
        return switch (series.kind()) {
            case CANDLES, MARKS -> series.stepMs();
            case TRADES -> HOUR_MS;
            case FUNDING -> 9 * HOUR_MS;
        };
    }

    /** An API omits the earlier life of a reused ticker, so its empty reply for that time proves nothing. */
    private boolean servesNeighbours(SeriesWriter writer, TimeRange gap, long oldestMs) throws IOException {
        final long lengthMs = spacingMs(writer.series());
        for (final long fromMs : new long[] {gap.fromMs() - lengthMs, gap.toMs()}) {
            final TimeRange beside = new TimeRange(fromMs, fromMs + lengthMs);
            try {
                if (fromMs >= oldestMs
                        && writer.hasRows(beside)
                        && api.fetch(writer.series(), beside, _ -> {}).stream()
                                .noneMatch(row -> beside.contains(row.timeMs()))) {
                    return false;
                }
            } catch (ExpiredException e) {
                return false;
            }
        }
        return true;
    }

    /** The latest millisecond with trades may get more of them. */
    private static long settledUntilMs(Series series, List<Row> rows, long nowMs) {
        final long settledMs = TimeRange.step(nowMs - HOUR_MS, series.stepMs()).fromMs();
        if (rows.isEmpty()) {
            return settledMs;
        }
        final long lastMs = rows.getLast().timeMs();
        if (series.kind() == DataKind.TRADES && lastMs < nowMs - TimeUnit.MINUTES.toMillis(1)) {
            return Math.max(settledMs, nowMs - TimeUnit.MINUTES.toMillis(1));
        }
        return Math.max(settledMs, series.kind() == DataKind.TRADES ? lastMs : lastMs + series.stepMs());
    }
}
