package io.lockstep.backtest.project;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.feed.SyntheticSource;
import io.lockstep.history.cache.Candles;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * History for a synthetic or recorded market, whose prices and times are not those of the venue: the latest cached candles, shifted to
 * the present and scaled to the current price; or a random walk, if the cache has too few.
 */
public final class SyntheticWarmUp implements HistorySource {
    private static final double DAILY_VOLATILITY = 0.03;

    private final HistoryCache cache;
    private final long seed;
    private final BiFunction<Venue, String, Double> prices;
    private final Consumer<String> events;

    /** @param prices the current price of an instrument; NaN if it has none */
    public SyntheticWarmUp(
            HistoryCache cache, long seed, BiFunction<Venue, String, Double> prices, Consumer<String> events) {
        this.cache = cache;
        this.seed = seed;
        this.prices = prices;
        this.events = events;
    }

    /** For the synthetic market, whose prices stay near those at its start. */
    public static SyntheticWarmUp atStartPrices(HistoryCache cache, Consumer<String> events) {
        final SyntheticSource market = SyntheticSource.load();
        return new SyntheticWarmUp(
                cache, 1, (_, symbol) -> market.startPrice(Symbol.parse(symbol).name()), events);
    }

    @Override
    public List<Candle> latest(Venue venue, String symbol, long lengthNs, int count) throws IOException {
        final double price = prices.apply(venue, symbol);
        if (Double.isNaN(price) || count == 0) {
            return List.of();
        }
        final long lengthMs = TimeUnit.NANOSECONDS.toMillis(lengthNs);
        final List<Row.Candle> cached = cached(venue, symbol, lengthMs, count);
        final List<Row.Candle> rows = cached.size() == count ? cached : randomWalk(symbol, lengthMs, count);
        events.accept("warm-up of " + VenueRegistry.instrumentName(venue, symbol) + ": " + count + " bars of "
                + Unit.NANOSECONDS.format(lengthNs) + " "
                + (cached.size() == count ? "from the history cache, scaled to this market" : "from a random walk"));
        final BigDecimal scale =
                BigDecimal.valueOf(price / rows.getLast().close().doubleValue());
        final long endNs = TimeUnit.MILLISECONDS.toNanos(Candles.floor(System.currentTimeMillis(), lengthMs));
        return IntStream.range(0, count)
                .mapToObj(i -> new Candle(
                        endNs - (count - i) * lengthNs,
                        rows.get(i).open().multiply(scale),
                        rows.get(i).high().multiply(scale),
                        rows.get(i).low().multiply(scale),
                        rows.get(i).close().multiply(scale),
                        rows.get(i).volume()))
                .toList();
    }

    private List<Row.Candle> cached(Venue venue, String symbol, long lengthMs, int count) throws IOException {
        final List<Series> all = cache.series(VenueRegistry.exchange(venue).name(), CachedWarmUp.symbol(venue, symbol));
        final Series source = Candles.bestSource(cache, all, lengthMs, TimeRange.ALL);
        if (source == null) {
            return List.of();
        }
        final long endMs = Candles.floor(cache.coverage(source).span().toMs(), lengthMs);
        final List<Row.Candle> rows =
                Candles.read(cache, source, lengthMs, new TimeRange(endMs - 2L * count * lengthMs, endMs), 2 * count);
        return rows.subList(Math.max(0, rows.size() - count), rows.size());
    }

    private List<Row.Candle> randomWalk(String symbol, long lengthMs, int count) {
        final Random random = new Random(seed * 31 + symbol.hashCode());
        final double volatility = DAILY_VOLATILITY * Math.sqrt((double) lengthMs / TimeRange.DAY_MS);
        final List<Row.Candle> rows = new ArrayList<>();
        BigDecimal close = BigDecimal.ONE;
        for (int i = 0; i < count; i++) {
            final BigDecimal open = close;
            close = BigDecimal.valueOf(open.doubleValue() * Math.exp(volatility * random.nextGaussian()));
            rows.add(new Row.Candle(0, open, open.max(close), open.min(close), close, BigDecimal.ONE, BigDecimal.ZERO));
        }
        return rows;
    }
}
