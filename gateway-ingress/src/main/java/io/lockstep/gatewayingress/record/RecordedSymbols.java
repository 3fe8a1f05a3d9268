package io.lockstep.gatewayingress.record;

import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueMarket;
import io.lockstep.codecs.venue.VenueMarket.Kind;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Resolves the setting {@code symbols}. A name selects every exchange and market that it leaves open. */
final class RecordedSymbols {
    private static final Pattern MARKET_PREFIX = Pattern.compile("(?i)^(spot|usdm):(.*)");

    private RecordedSymbols() {}

    /**
     * Numbers the instruments from 0, in the order of the markets.
     *
     * @throws IllegalArgumentException if a name selects none
     */
    static List<InstrumentKey> parse(List<String> texts, List<Exchange> exchanges) {
        final List<InstrumentName> names = texts.stream()
                .map(text ->
                        InstrumentName.parse(MARKET_PREFIX.matcher(text.strip()).replaceFirst("$2.$1")))
                .toList();
        for (final InstrumentName name : names) {
            if (exchanges.stream().noneMatch(exchange -> isAt(name, exchange))) {
                throw new IllegalArgumentException("symbols: " + name + " must be at one of the recorded exchanges "
                        + exchanges.stream().map(Exchange::name).toList()
                        + ". Correct it, or add its exchange to --source");
            }
        }
        final List<InstrumentKey> keys = new ArrayList<>();
        for (final Exchange exchange : exchanges) {
            for (final VenueMarket market : exchange.markets()) {
                names.stream()
                        .filter(name -> isAt(name, exchange) && isIn(name, exchange, market.kind()))
                        .map(name -> symbol(name, market))
                        .distinct()
                        .forEach(symbol -> keys.add(new InstrumentKey(keys.size(), market.venue(), symbol)));
            }
        }
        return keys;
    }

    private static boolean isAt(InstrumentName name, Exchange exchange) {
        return name.exchange().isEmpty() || name.exchange().equals(exchange.name());
    }

    /** Dated contracts share the market of the perpetuals, unless the exchange has one for them. */
    private static boolean isIn(InstrumentName name, Exchange exchange, Kind market) {
        if (name.market() == null) {
            return market != Kind.FUTURES;
        }
        return market
                == (exchange.markets().stream().anyMatch(each -> each.kind() == name.market())
                        ? name.market()
                        : Kind.PERPETUAL);
    }

    private static String symbol(InstrumentName name, VenueMarket market) {
        if (name.market() == Kind.FUTURES) {
            return market.kind() == Kind.FUTURES
                    ? name.baseAsset() + "-" + name.quoteAsset() + name.symbol().replaceFirst(".*_", "-")
                    : name.symbol();
        }
        final String symbol = market.symbol(name.baseAsset(), name.quoteAsset());
        if (name.quoteAsset().isEmpty() && !symbol.equals(name.baseAsset())) {
            throw new IllegalArgumentException(
                    "symbols: " + name + " must show its quote asset for " + market.venue() + ", as in BTC/USDT");
        }
        return symbol;
    }
}
