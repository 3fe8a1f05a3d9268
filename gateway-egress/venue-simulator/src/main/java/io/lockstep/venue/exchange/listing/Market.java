package io.lockstep.venue.exchange.listing;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueMarket;
import io.lockstep.codecs.venue.VenueRegistry;
import org.jspecify.annotations.Nullable;

/** One of the paper venue's two markets; each has its own symbols, orders and wallet. */
public enum Market {
    SPOT,
    USDM;

    /** @return null for a kind of market that the paper venue does not simulate */
    public static @Nullable Market of(Venue venue) {
        final VenueMarket market = VenueRegistry.findMarket(venue);
        return market == null
                ? null
                : switch (market.kind()) {
                    case SPOT -> SPOT;
                    case PERPETUAL -> USDM;
                    case FUTURES -> null;
                };
    }
}
