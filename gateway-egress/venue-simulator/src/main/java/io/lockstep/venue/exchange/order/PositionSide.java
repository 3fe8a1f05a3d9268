package io.lockstep.venue.exchange.order;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;

/** The position that an order changes, by the venue's names. */
public enum PositionSide {
    /** The only one, of an account in one-way mode. */
    BOTH,
    /** Of an account in hedge mode: buying opens it, selling closes it. */
    LONG,
    /** Of an account in hedge mode: selling opens it, buying closes it. */
    SHORT;

    /** Whether an order of this side can only make the position smaller. */
    public boolean isClosedBy(OrderSide side) {
        return switch (this) {
            case BOTH -> false;
            case LONG -> side == OrderSide.SELL;
            case SHORT -> side == OrderSide.BUY;
        };
    }

    /** @param word empty where none was sent */
    public static PositionSide parse(String word) throws Refusal {
        return switch (word) {
            case "", "BOTH" -> BOTH;
            case "LONG" -> LONG;
            case "SHORT" -> SHORT;
            default -> throw new Refusal(VenueError.USDM_INVALID_POSITION_SIDE);
        };
    }
}
