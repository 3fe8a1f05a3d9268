package io.lockstep.venue.exchange.listing;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueMarket;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.venue.exchange.common.VenueError;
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

    public VenueError priceStep() {
        return this == SPOT ? VenueError.filter("PRICE_FILTER") : VenueError.USDM_PRICE_STEP;
    }

    public VenueError priceTooHigh() {
        return this == SPOT ? VenueError.filter("PRICE_FILTER") : VenueError.USDM_PRICE_TOO_HIGH;
    }

    public VenueError quantityStep() {
        return this == SPOT ? VenueError.filter("LOT_SIZE") : VenueError.USDM_QUANTITY_STEP;
    }

    public VenueError quantityTooLarge() {
        return this == SPOT ? VenueError.filter("LOT_SIZE") : VenueError.USDM_QUANTITY_TOO_LARGE;
    }
}
