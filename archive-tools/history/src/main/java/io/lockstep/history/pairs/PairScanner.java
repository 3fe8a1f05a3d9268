package io.lockstep.history.pairs;

import io.lockstep.history.HistoryProvider;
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
import io.lockstep.marketfiles.events.Market;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Applies a rule to an exchange's current market. It downloads candles only for the pairs that reach a line which needs them. */
public final class PairScanner {
    private final HistoryProvider provider;
    private final HistoryCache cache;
    private final Downloader downloader;
    private final Clock clock;

    /** @param exchange its name, optionally with the address that the settings have */
    public PairScanner(HistorySettings settings, String exchange, Clock clock, DownloadListener listener) {
        this.clock = clock;
        provider = HistoryProvider.of(exchange.split(":", 2)[0]);
        cache = settings.cache();
        downloader = new Downloader(settings, provider, clock, listener);
    }

    /** @throws IOException if any data is missing, because a selection from a part of the market would drop good pairs */
    public PairRule.Selection select(PairRule rule) throws IOException {
        return select(rule, _ -> true);
    }

    /** As {@link #select(PairRule)}, among the pairs that another system trades too. */
    public PairRule.Selection selectListedAt(PairScanner other, PairRule rule) throws IOException {
        final Set<String> listed = other.downloader.tickers(!rule.isPerpetual()).stream()
                .map(Ticker::name)
                .collect(Collectors.toSet());
        return select(rule, ticker -> listed.contains(ticker.name()));
    }

    private PairRule.Selection select(PairRule rule, Predicate<Ticker> isEligible) throws IOException {
        final long nowMs = clock.nowMs();
        final Market market = rule.isPerpetual() ? Market.LINEAR : Market.SPOT;
        final PairRule.Selection selection = rule.select(
                downloader.tickers(!rule.isPerpetual()).stream()
                        .filter(ticker -> ticker.price() > 0 && isEligible.test(ticker))
                        .map(ticker -> new Listed(ticker, new Symbol(ticker.base() + ticker.quote(), market), nowMs))
                        .toList(),
                nowMs);
        if (selection.candidates() == 0) {
            throw new IOException(provider.venue() + " trades no " + (rule.isPerpetual() ? "perpetual" : "spot pair")
                    + " in " + rule.quote() + ": check the first line of the pair list");
        }
        return selection;
    }

    private final class Listed implements Candidate {
        private final Ticker ticker;
        private final Symbol symbol;
        private final long nowMs;

        Listed(Ticker ticker, Symbol symbol, long nowMs) {
            this.ticker = ticker;
            this.symbol = symbol;
            this.nowMs = nowMs;
        }

        @Override
        public Ticker ticker() {
            return ticker;
        }

        @Override
        public List<Bar> bars(long lengthMs, int count) throws IOException {
            final long endMs = Candles.floor(nowMs, lengthMs);
            final TimeRange period = new TimeRange(Math.max(0, endMs - count * lengthMs), endMs);
            final Series series = Series.candles(
                    provider.venue(), symbol, Interval.parse(lengthMs == TimeRange.DAY_MS ? "1d" : "1h"));
            final List<String> errors =
                    downloader.downloadRecent(series, period).errors();
            if (!errors.isEmpty()) {
                throw new IOException(series + ": " + errors.getFirst());
            }
            return Candles.read(cache, series, lengthMs, period, count).stream()
                    .map(PairScanner::bar)
                    .toList();
        }
    }

    private static Candidate.Bar bar(Row.Candle candle) {
        return Candidate.Bar.of(
                candle.timeMs(),
                candle.open().doubleValue(),
                candle.high().doubleValue(),
                candle.low().doubleValue(),
                candle.close().doubleValue(),
                candle.volume().doubleValue());
    }
}
