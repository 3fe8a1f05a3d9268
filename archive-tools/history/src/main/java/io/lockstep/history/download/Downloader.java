package io.lockstep.history.download;

import io.lockstep.history.HistoryProvider;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.SeriesWriter;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.history.pairs.Ticker;
import io.lockstep.marketfiles.MarketFiles;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/** Downloads the parts of a period that the cache lacks. */
public final class Downloader {
    /** Rows of the last hour may not be published yet, so their absence is no failure. */
    private static final long PUBLICATION_DELAY_MS = TimeUnit.HOURS.toMillis(1);

    private static final long MAX_RECENT_CANDLES = 5_000;

    /**
     * @param missing the periods that no source had
     * @param errors the failures of sources; empty if nothing is missing
     */
    public record Result(
            Series series, TimeRange period, long rowsAdded, List<TimeRange> missing, List<String> errors) {
        public boolean isComplete() {
            return missing.isEmpty() && errors.isEmpty();
        }
    }

    private final HistoryCache cache;
    private final HistoryProvider provider;
    private final HistoryProvider.Session session;
    private final Clock clock;
    private final DownloadListener listener;
    private DoubleSupplier progress = () -> 0;

    public Downloader(HistorySettings settings, HistoryProvider provider, Clock clock, DownloadListener listener) {
        this.cache = settings.cache();
        this.provider = provider;
        this.session = provider.open(settings, new Http(settings, clock, listener));
        this.clock = clock;
        this.listener = listener;
    }

    /** See {@link HistoryProvider.Tickers}. */
    public List<Ticker> tickers(boolean isSpot) throws IOException {
        return session.tickers().of(isSpot);
    }

    /** The fraction of the current series' period that is in the cache. */
    public double progress() {
        return progress.getAsDouble();
    }

    /**
     * @param requested may reach into the future
     * @throws IOException if the cache cannot be opened; failures of the venue are part of the result
     */
    public Result download(Series series, TimeRange requested) throws IOException {
        return download(series, requested, session.sources().of(series));
    }

    /** For candles that a live strategy waits for. An API returns 1,000 days in one request, where an archive needs two for each month. */
    public Result downloadRecent(Series series, TimeRange requested) throws IOException {
        final boolean prefersApi = requested.lengthMs() <= MAX_RECENT_CANDLES * series.stepMs();
        return download(
                series,
                requested,
                session.sources().of(series).stream()
                        .sorted(Comparator.comparing(source -> !(prefersApi && source instanceof RestSource)))
                        .toList());
    }

    private Result download(Series series, TimeRange requested, List<DownloadSource> sources) throws IOException {
        provider.requireInterval(series);
        final long nowMs = clock.nowMs();
        final TimeRange period = series.aligned(requested.intersection(new TimeRange(0, nowMs)));
        try (SeriesWriter writer = cache.writer(series)) {
            progress = () -> (double) writer.coverage().within(period).lengthMs() / Math.max(1, period.lengthMs());
            final List<String> errors = fill(writer, period, sources);
            writer.warnings().forEach(listener::onWarning);
            final TimeRange due =
                    errors.isEmpty() ? series.aligned(period.endingBy(nowMs - PUBLICATION_DELAY_MS)) : period;
            final List<TimeRange> missing = writer.coverage().gaps(due);
            return new Result(series, period, writer.rowsAdded(), missing, missing.isEmpty() ? List.of() : errors);
        }
    }

    private List<String> fill(SeriesWriter writer, TimeRange period, List<DownloadSource> sources) {
        final Set<String> errors = new LinkedHashSet<>();
        for (final DownloadSource source : sources) {
            try {
                for (final TimeRange gap : writer.coverage().gaps(period)) {
                    source.fill(writer, gap, listener);
                }
            } catch (UnavailableException e) {
                errors.add(MarketFiles.message(e));
                if (e.isUnknownSymbol() && writer.coverage().isEmpty()) {
                    break;
                }
            } catch (IOException e) {
                errors.add(MarketFiles.message(e));
                break;
            }
        }
        return List.copyOf(errors);
    }
}
