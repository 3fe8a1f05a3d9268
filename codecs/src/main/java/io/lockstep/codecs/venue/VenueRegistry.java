package io.lockstep.codecs.venue;

import static io.lockstep.codecs.venue.VenueMarket.Kind.FUTURES;
import static io.lockstep.codecs.venue.VenueMarket.Kind.PERPETUAL;
import static io.lockstep.codecs.venue.VenueMarket.Kind.SPOT;

import io.lockstep.codecs.log.Venue;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All exchanges that Lockstep trades at; see {@code ops/docs/development/add-a-venue.md}.
 *
 * <p>The engine and each message schema have their own enum {@code Venue}, with the same constants. The methods here accept any
 * of them.
 */
public final class VenueRegistry {
    public static final List<Exchange> EXCHANGES = List.of(
            new Exchange(
                    "binance",
                    "Binance",
                    List.of(
                            new VenueMarket(Venue.BINANCE_SPOT, SPOT, "spot"),
                            new VenueMarket(Venue.BINANCE_USDM, PERPETUAL, "usdm"))),
            new Exchange(
                    "okx",
                    "OKX",
                    List.of(
                            new VenueMarket(Venue.OKX_SPOT, SPOT, "okx")
                                    .withQuoteChoice()
                                    .withSymbols("%s-%s"),
                            new VenueMarket(Venue.OKX_SWAP, PERPETUAL, "okx")
                                    .inContracts()
                                    .withSymbols("%s-%s-SWAP"),
                            new VenueMarket(Venue.OKX_FUTURES, FUTURES, "okx").inContracts())),
            new Exchange(
                    "bybit",
                    "Bybit",
                    List.of(
                            new VenueMarket(Venue.BYBIT_SPOT, SPOT, "bybit"),
                            new VenueMarket(Venue.BYBIT_LINEAR, PERPETUAL, "linear"))));

    /** The exchange whose protocol and symbols the paper venue, the synthetic market and backtests on tables use. */
    public static final Exchange DEFAULT = EXCHANGES.getFirst();

    private static final Map<String, VenueMarket> MARKETS = EXCHANGES.stream()
            .flatMap(exchange -> exchange.markets().stream())
            .collect(Collectors.toUnmodifiableMap(market -> market.venue().name(), market -> market));

    private VenueRegistry() {}

    public static List<String> names() {
        return EXCHANGES.stream().map(Exchange::name).toList();
    }

    /** @throws IllegalArgumentException that lists the names */
    public static Exchange named(String name) {
        final Exchange found = find(name);
        if (found == null) {
            throw new IllegalArgumentException("venue must be one of " + names() + ", but is " + name);
        }
        return found;
    }

    /** @return null if no exchange has this name */
    public static @Nullable Exchange find(String name) {
        return EXCHANGES.stream()
                .filter(exchange -> exchange.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** @throws IllegalArgumentException for the constants that stand for a missing or unknown value */
    public static Exchange exchange(Enum<?> venue) {
        final VenueMarket market = market(venue);
        return EXCHANGES.stream()
                .filter(exchange -> exchange.markets().contains(market))
                .findFirst()
                .orElseThrow();
    }

    /** @throws IllegalArgumentException for the constants that stand for a missing or unknown value */
    public static VenueMarket market(Enum<?> venue) {
        final VenueMarket market = findMarket(venue);
        if (market == null) {
            throw new IllegalArgumentException(
                    "venue must be one of " + new TreeSet<>(MARKETS.keySet()) + ", but is " + venue);
        }
        return market;
    }

    /** @return null for the constants that stand for a missing or unknown value */
    public static @Nullable VenueMarket findMarket(Enum<?> venue) {
        return MARKETS.get(venue.name());
    }

    public static boolean isSpot(Enum<?> venue) {
        final VenueMarket market = findMarket(venue);
        return market != null && market.kind() == SPOT;
    }

    /** The name that users see, such as {@code BTCUSDT.spot}. A venue that only a later build has gets {@code .unknown}. */
    public static String instrumentName(Enum<?> venue, String symbol) {
        final VenueMarket market = findMarket(venue);
        return symbol + "." + (market == null ? "unknown" : market.suffix());
    }
}
