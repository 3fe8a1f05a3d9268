package io.lockstep.gatewayegress.venue;

import java.math.BigDecimal;

/**
 * A position of the account.
 *
 * @param quantityUnits in 10^-8 of what the instrument's quantities count; negative is short, on either side
 * @param venueTimeNs when it last changed; 0 where the venue does not say
 */
public record VenuePosition(String symbol, Side side, long quantityUnits, long venueTimeNs) {
    /** Which of an instrument's positions: one in all, or one for each direction (hedging mode). */
    public enum Side {
        BOTH,
        LONG,
        SHORT
    }

    private static final int UNIT_EXPONENT = -8;

    /** Its whole lots, rounded toward zero. */
    public long lots(int quantityExponent) {
        return BigDecimal.valueOf(quantityUnits, quantityExponent - UNIT_EXPONENT)
                .longValue();
    }
}
