package io.lockstep.history.cache;

import io.lockstep.marketfiles.events.Market;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the cached data for a backtest: one series of prices for each symbol, and the funding rates and mark prices of perpetuals.
 *
 * @param venue null if the cache has each symbol at one venue only
 * @param kind null prefers candles to trades
 * @param intervalMs null prefers the interval that covers most of the period, and of equals the shortest
 */
public record Selection(
        HistoryCache cache,
        @Nullable String venue,
        @Nullable DataKind kind,
        @Nullable Long intervalMs) {

    /**
     * @param period an end equal to that of {@link TimeRange#ALL} is open
     * @param lookbackMs how much data before the period to include, if the cache has it
     * @throws IOException if a symbol has no data in the period, or is ambiguous
     */
    public List<Path> files(List<Symbol> symbols, TimeRange period, long lookbackMs, Consumer<String> warnings)
            throws IOException {
        final Set<Path> files = new LinkedHashSet<>();
        for (final Symbol symbol : symbols) {
            final Series prices = prices(symbol, period);
            final TimeRange span = cache.coverage(prices).span();
            final TimeRange wanted = new TimeRange(
                    period.fromMs() > TimeRange.ALL.fromMs() ? period.fromMs() : span.fromMs(),
                    period.toMs() < TimeRange.ALL.toMs() ? period.toMs() : span.toMs());
            // The candle that closes at the start of the period gives the first price.
            files.addAll(
                    cache.files(prices, new TimeRange(wanted.fromMs() - lookbackMs - prices.stepMs(), wanted.toMs())));
            warnOfGaps(prices, wanted, warnings);
            if (!prices.isSpot()) {
                final Series funding = new Series(prices.venue(), prices.symbol(), DataKind.FUNDING, null);
                files.addAll(cache.files(funding, wanted));
                warnOfGaps(funding, wanted.intersection(span), warnings);
                files.addAll(marks(prices, wanted));
            }
        }
        return List.copyOf(files);
    }

    /** Mark prices are optional. Of several intervals, the one that covers most of the period is used. */
    private List<Path> marks(Series prices, TimeRange period) throws IOException {
        final List<Series> marks = cache.series(prices.venue(), prices.symbol()).stream()
                .filter(each -> each.kind() == DataKind.MARKS)
                .toList();
        final Series best = bestCovered(marks, period);
        return best == null ? List.of() : cache.files(best, period);
    }

    private void warnOfGaps(Series series, TimeRange period, Consumer<String> warnings) throws IOException {
        final List<TimeRange> gaps = cache.coverage(series).gaps(series.aligned(period)).stream()
                // The coverage of funding rates ends at the latest payment, up to a day before the prices.
                .filter(gap -> series.kind() != DataKind.FUNDING || gap.lengthMs() >= TimeRange.DAY_MS)
                .toList();
        if (!gaps.isEmpty()) {
            warnings.accept("the cache lacks " + series + " for " + Coverage.text(gaps) + ". To add them: "
                    + series.downloadCommand(new Coverage(gaps).span()));
        }
    }

    /** The one instrument's series that a symbol stands for; empty if the cache has none. */
    public static List<Series> ofOneInstrument(List<Series> series, Symbol symbol) {
        final List<String> venues =
                series.stream().map(Series::venue).distinct().toList();
        if (venues.size() > 1) {
            throw new IllegalArgumentException(
                    "the cache has " + symbol + " from " + String.join(" and ", venues) + ": select the venue, as in "
                            + venues.stream().map(each -> each + ":" + symbol).collect(Collectors.joining(" or ")));
        }
        if (series.stream().map(Series::symbol).distinct().count() > 1) {
            throw new IllegalArgumentException("the cache has " + symbol + " in two markets: use "
                    + symbol.orIn(Market.SPOT) + " or " + symbol.orIn(Market.LINEAR));
        }
        return series;
    }

    private Series prices(Symbol symbol, TimeRange period) throws IOException {
        final List<Series> cached = cache.series(venue, symbol);
        final Series best = bestCovered(
                ofOneInstrument(cached.stream().filter(this::isWanted).toList(), symbol), period);
        if (best == null) {
            throw new IOException(missing(symbol, cached));
        }
        return best;
    }

    private @Nullable Series bestCovered(List<Series> candidates, TimeRange period) throws IOException {
        Series best = null;
        long bestMs = 0;
        for (final Series each : candidates) {
            final long coveredMs = cache.coverage(each).within(period).lengthMs();
            // Series are sorted: candles before trades, and short intervals first. One longer candle may be all that
            // they lack.
            if (coveredMs > 0 && (best == null || (each.kind() == best.kind() && coveredMs > bestMs + each.stepMs()))) {
                best = each;
                bestMs = coveredMs;
            }
        }

        return best;
    }

    private boolean isWanted(Series series) {
        return !series.kind().isOfPerpetuals()
                && (kind == null || series.kind() == kind)
                && (intervalMs == null || series.stepMs() == intervalMs);
    }

    private String missing(Symbol symbol, List<Series> cached) throws IOException {
        final List<String> others = new ArrayList<>();
        for (final Series each : cached) {
            others.add(each + " for " + Coverage.text(cache.coverage(each).ranges()));
        }
        return "the cache " + cache.root() + " has no " + (others.isEmpty() ? "" : "matching ") + "data for " + symbol
                + (others.isEmpty() ? "" : ", only " + String.join("; ", others))
                + ". Add it with lockstep data download or lockstep data import, or name files with --source";
    }
}
