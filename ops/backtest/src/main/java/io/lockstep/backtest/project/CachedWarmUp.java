package io.lockstep.backtest.project;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.history.RecentCandles;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.download.Clock;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.marketfiles.events.Market;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Supplies the warm-up of live strategies from the history cache. A failure leaves a strategy to warm up from live bars. */
public record CachedWarmUp(RecentCandles candles, Consumer<String> warnings) implements HistorySource {
    /** For {@code command apply} and {@code strategy deploy}. */
    public static final class Cache implements HistorySource.Provider {
        @Override
        public HistorySource open(
                @Nullable Path cache,
                @Nullable Path config,
                @Nullable Path deployment,
                boolean mayDownload,
                Consumer<String> warnings) {
            final HistorySettings settings = HistorySettings.forWarmUp(
                    config, deployment, cache == null ? List.of() : List.of("cache=" + cache));
            return new CachedWarmUp(
                    new RecentCandles(settings, !mayDownload, Clock.SYSTEM, warnings::accept), warnings);
        }
    }

    @Override
    public List<Candle> latest(Venue venue, String symbol, long lengthNs, int count) {
        try {
            return candles
                    .latest(
                            VenueRegistry.exchange(venue).name(),
                            symbol(venue, symbol),
                            TimeUnit.NANOSECONDS.toMillis(lengthNs),
                            count)
                    .stream()
                    .map(row -> new Candle(
                            TimeUnit.MILLISECONDS.toNanos(row.timeMs()),
                            row.open(),
                            row.high(),
                            row.low(),
                            row.close(),
                            row.volume()))
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            warnings.accept("no history for " + VenueRegistry.instrumentName(venue, symbol) + ": " + e.getMessage());
            return List.of();
        }
    }

    /** The cache's name for an instrument of a cell. */
    public static Symbol symbol(Venue venue, String symbol) {
        return new Symbol(Symbol.parse(symbol).name(), VenueRegistry.isSpot(venue) ? Market.SPOT : Market.LINEAR);
    }
}
