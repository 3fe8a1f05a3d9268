package io.lockstep.backtest;

import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.pairs.PairRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Finds a deployment's instruments in the history cache. An error has the command that downloads the missing ones.
 *
 * @param barNs the strategy's shortest time frame; 0 if it is unknown
 * @param period the options of the download that select its period
 */
record CachedSymbols(HistoryCache cache, String exchange, long barNs, String period) {
    /** The pairs that a rule can select from. */
    List<String> candidates(PairRule rule) throws IOException {
        final List<String> found = cache.series().stream()
                .filter(each -> each.venue().equals(exchange) && each.isSpot() != rule.isPerpetual() && hasPrices(each))
                .filter(each -> InstrumentName.parseOrLiteral(each.symbol().name())
                        .quoteAsset()
                        .equals(rule.quote()))
                .map(each -> exchange + ":" + each.symbol())
                .distinct()
                .toList();
        if (found.isEmpty()) {
            final String suffix = rule.quote() + (rule.isPerpetual() ? ".usdm" : ".spot");
            throw missing(
                    "pairs of " + exchange + " for the pair list",
                    exchange + ":BTC" + suffix + "," + exchange + ":ETH" + suffix);
        }
        return found;
    }

    void require(List<Symbol> symbols) throws IOException {
        final List<Symbol> missing = new ArrayList<>();
        for (final Symbol symbol : symbols) {
            if (cache.series(null, symbol).stream().noneMatch(CachedSymbols::hasPrices)) {
                missing.add(symbol);
            }
        }
        if (!missing.isEmpty()) {
            throw missing(
                    "prices for " + missing.size() + " of the " + symbols.size() + " instruments",
                    missing.stream()
                            .map(each -> (each.exchange().isEmpty() ? exchange + ":" : "") + each)
                            .collect(Collectors.joining(",")));
        }
    }

    private static boolean hasPrices(Series series) {
        return !series.kind().isOfPerpetuals();
    }

    private IOException missing(String subject, String symbols) {
        final long barMs = TimeUnit.NANOSECONDS.toMillis(barNs);
        // Candles of at most an hour keep the fills of stops and limit orders close to those of finer data.
        final String interval = List.of("1h", "15m", "5m").stream()
                .filter(each -> barMs > 0 && barMs % Interval.parse(each).ms() == 0)
                .findFirst()
                .orElse("1m");
        return new IOException("the history cache " + cache.root() + " has no " + subject
                + ". Name files with --source (lockstep data sample generates some), or download the candles:\n  lockstep data download --symbols "
                + symbols
                + " --interval " + interval + " " + period);
    }
}
