package io.lockstep.history;

import io.lockstep.history.cache.Candles;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.history.download.Clock;
import io.lockstep.history.download.DownloadListener;
import io.lockstep.history.download.Downloader;
import io.lockstep.history.download.HistorySettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The latest candles of an instrument, for a strategy's warm-up. It first downloads what the cache lacks, unless it is offline. */
public final class RecentCandles {
    private final HistorySettings settings;
    private final HistoryCache cache;
    private final boolean isOffline;
    private final Clock clock;
    private final DownloadListener listener;
    /** One for each venue, so that rate limits hold across instruments. */
    private final Map<String, Downloader> downloaders = new ConcurrentHashMap<>();

    public RecentCandles(HistorySettings settings, boolean isOffline, Clock clock, DownloadListener listener) {
        this.settings = settings;
        this.cache = settings.cache();
        this.isOffline = isOffline;
        this.clock = clock;
        this.listener = listener;
    }

    /** Up to {@code count} closed candles, oldest first, followed by the unfinished one if shorter candles cover its start. */
    public List<Row.Candle> latest(String venue, Symbol symbol, long lengthMs, int count) throws IOException {
        final long nowMs = clock.nowMs();
        final long openMs = Candles.floor(nowMs, lengthMs);
        final TimeRange closed = new TimeRange(Math.max(0, openMs - count * lengthMs), openMs);
        final TimeRange unfinished = new TimeRange(openMs, nowMs);
        if (!isOffline) {
            download(venue, symbol, lengthMs, closed, unfinished);
        }
        final List<Series> cached = cache.series(venue, symbol);
        final List<Row.Candle> candles = new ArrayList<>();
        final Series source = Candles.bestSource(cache, cached, lengthMs, closed);
        if (source != null) {
            candles.addAll(Candles.read(cache, source, lengthMs, closed, count));
        }
        final Series parts = Candles.bestSource(cache, cached, lengthMs, unfinished);
        if (parts != null && !candles.isEmpty()) {
            Candles.read(cache, parts, parts.stepMs(), unfinished, Integer.MAX_VALUE).stream()
                    .reduce(Row.Candle::followedBy)
                    .filter(candle -> candle.timeMs() == openMs)
                    .ifPresent(candles::add);
        }
        return candles;
    }

    private void download(String venue, Symbol symbol, long lengthMs, TimeRange closed, TimeRange unfinished)
            throws IOException {
        final HistoryProvider provider = HistoryProvider.of(venue);
        final List<Interval> divisors = provider.intervals().stream()
                .filter(each -> lengthMs % each.ms() == 0)
                .toList();
        if (divisors.isEmpty()) {
            listener.onWarning(venue + " publishes no candles that add up to bars of " + lengthMs / 1_000 + " s");
            return;
        }
        final Downloader downloader =
                downloaders.computeIfAbsent(venue, _ -> new Downloader(settings, provider, clock, listener));
        final Series best = Candles.bestSource(cache, cache.series(venue, symbol), lengthMs, closed);
        if (best == null || !cache.coverage(best).gaps(closed).isEmpty()) {
            report(downloader.downloadRecent(Series.candles(venue, symbol, divisors.getLast()), closed));
        }
        report(downloader.downloadRecent(Series.candles(venue, symbol, divisors.getFirst()), unfinished));
    }

    private void report(Downloader.Result result) {
        result.errors().forEach(error -> listener.onWarning(result.series() + ": " + error));
    }
}
