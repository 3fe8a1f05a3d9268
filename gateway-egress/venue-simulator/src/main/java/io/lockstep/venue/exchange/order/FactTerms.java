package io.lockstep.venue.exchange.order;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;

/** Converts the decimal text of ledger facts to ticks and lots. Invalid text means a damaged ledger, and throws. */
public final class FactTerms {
    private FactTerms() {}

    public static OrderTerms of(Listing listing, Fact.Received request, Fact.Accepted accepted) {
        try {
            final OrderTerms terms = OrderTerms.parse(listing, request);
            return accepted.quantity().isEmpty()
                    ? terms
                    : terms.with(
                            exact(accepted, accepted.price(), listing.rules().priceExponent()),
                            exact(accepted, accepted.quantity(), listing.rules().quantityExponent()));
        } catch (Refusal refusal) {
            throw new IllegalStateException(
                    "order " + request.orderId() + " does not fit the rules of " + listing, refusal);
        }
    }

    public static long exact(Fact fact, String text, int exponent) {
        final long value = Decimals.parse(text, exponent);
        if (value < 0) {
            throw new IllegalStateException(
                    "a ledger entry of order " + fact.orderId() + " has the invalid value " + text);
        }
        return value;
    }
}
