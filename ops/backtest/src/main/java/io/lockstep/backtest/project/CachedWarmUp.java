package io.lockstep.backtest.project;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.history.RecentCandles;
import io.lockstep.history.cache.Symbol;
import io.lockstep.marketfiles.events.Market;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Supplies the warm-up of live strategies from the history cache. A failure leaves a strategy to warm up from live bars. */
public record CachedWarmUp(RecentCandles candles, Consumer<String> warnings) implements HistorySource {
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
