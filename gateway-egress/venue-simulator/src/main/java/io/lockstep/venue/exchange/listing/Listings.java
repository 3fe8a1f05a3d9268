package io.lockstep.venue.exchange.listing;

import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Everything that can be traded at the venue. */
public final class Listings {
    private final List<Listing> all = new ArrayList<>();
    private final Map<Market, Map<String, Listing>> bySymbol = new EnumMap<>(Market.class);

    public Listings(List<FeedInstrument> instruments) {
        this(instruments, Listing::new);
    }

    /** Listings whose quantity steps can get two more decimals. */
    public static Listings withRoom(List<FeedInstrument> instruments) {
        return new Listings(instruments, each -> new Listing(each, 2, FeedTerms.AMOUNTS));
    }

    /** Listings whose quantities are contracts of each instrument's own size, as in a cell. */
    public static Listings inContracts(List<FeedInstrument> instruments) {
        return new Listings(
                instruments, each -> new Listing(each, 0, each.terms().contractUnits()));
    }

    private Listings(List<FeedInstrument> instruments, Function<FeedInstrument, Listing> toListing) {
        for (final Market market : Market.values()) {
            bySymbol.put(market, new HashMap<>());
        }
        for (final FeedInstrument instrument : instruments) {
            final Listing listing = toListing.apply(instrument);
            if (all.stream().anyMatch(other -> other.instrumentId() == listing.instrumentId())) {
                throw new IllegalArgumentException("two instruments have the id " + listing.instrumentId());
            }
            if (of(listing.market()).put(listing.symbol(), listing) != null) {
                throw new IllegalArgumentException("two instruments have the symbol " + listing);
            }
            all.add(listing);
        }
    }

    public List<Listing> all() {
        return List.copyOf(all);
    }

    public List<Listing> in(Market market) {
        return all.stream().filter(listing -> listing.market() == market).toList();
    }

    public @Nullable Listing find(Market market, String symbol) {
        return of(market).get(symbol);
    }

    public Listing require(Market market, @Nullable String symbol) throws Refusal {
        if (symbol == null || symbol.isEmpty()) {
            throw new Refusal(VenueError.missing("symbol"));
        }
        final Listing listing = find(market, symbol);
        if (listing == null) {
            throw new Refusal(VenueError.INVALID_SYMBOL);
        }
        return listing;
    }

    private Map<String, Listing> of(Market market) {
        final Map<String, Listing> symbols = bySymbol.get(market);
        if (symbols == null) {
            throw new IllegalStateException("the paper venue lists no symbols in the market " + market);
        }
        return symbols;
    }
}
