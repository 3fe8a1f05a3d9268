package io.lockstep.venue.exchange.order;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;

/**
 * A trigger: a price, or for a trailing stop a retracement from the best price so far. A sell trails rising prices, a buy
 * falling ones.
 *
 * @param side the order's
 * @param isAbove whether the price must rise to the one that is named
 * @param ticks the price; of one that trails, where it begins to, and 0 is at once
 * @param trailingBips in hundredths of a percent; 0 is none
 */
public record Stop(OrderSide side, boolean isAbove, long ticks, long trailingBips) {
    public static final long TRAILING_BIPS_MIN = 10;
    public static final long TRAILING_BIPS_MAX = 2_000;
    private static final long BIPS = 10_000;

    public static Stop parse(Listing listing, Fact.Received order, OrderSide side, OrderType type) throws Refusal {
        if (order.stopPrice().isEmpty() && order.trailingDelta().isEmpty()) {
            throw new Refusal(VenueError.missingEither("stopPrice", "trailingDelta"));
        }
        final long ticks = order.stopPrice().isEmpty() ? 0 : OrderTerms.price(listing, order.stopPrice());
        if (!order.trailingDelta().matches("[0-9]{0,9}")) {
            throw new Refusal(VenueError.illegal("trailingDelta", "^[0-9]{1,20}$"));
        }
        final long bips = order.trailingDelta().isEmpty() ? 0 : Long.parseLong(order.trailingDelta());
        final boolean isTrailing = !order.trailingDelta().isEmpty();
        if (isTrailing && (bips < TRAILING_BIPS_MIN || bips > TRAILING_BIPS_MAX)) {
            throw new Refusal(VenueError.filter("TRAILING_DELTA"));
        }
        return new Stop(side, type.isLoss() == (side == OrderSide.BUY), ticks, bips);
    }

    public boolean isTrailing() {
        return trailingBips > 0;
    }

    /** Whether the price has come that it names. */
    public boolean isReached(long priceTicks) {
        return isAbove ? priceTicks >= ticks : priceTicks <= ticks;
    }

    /** The better of two prices for the order. */
    public long best(long aTicks, long bTicks) {
        return side == OrderSide.BUY ? Math.min(aTicks, bTicks) : Math.max(aTicks, bTicks);
    }

    /** Whether the price has turned by so much since its best. */
    public boolean hasTurned(long bestTicks, long priceTicks) {
        final long turnedTicks = side.sign() * (priceTicks - bestTicks);
        return turnedTicks > 0 && Math.multiplyExact(turnedTicks, BIPS) >= Math.multiplyExact(bestTicks, trailingBips);
    }
}
