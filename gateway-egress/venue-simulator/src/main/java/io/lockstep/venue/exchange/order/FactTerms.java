package io.lockstep.venue.exchange.order;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import java.math.BigDecimal;
import java.math.RoundingMode;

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

    /** A fee rounded up to units, and what that added, as in {@link PaperTrade}. */
    public record Fee(long units, long refundMicros) {}

    public static Fee fee(String text) {
        if (text.length() - text.indexOf('.') <= PaperTrade.MICRO_DECIMALS
                || !text.matches("-?[0-9]{1,10}\\.[0-9]{14}")) {
            return new Fee(Decimals.parseSigned(text, Decimals.MONEY_EXPONENT), 0);
        }
        final BigDecimal exact = new BigDecimal(text);
        final BigDecimal rounded = exact.setScale(-Decimals.MONEY_EXPONENT, RoundingMode.CEILING);
        return new Fee(
                rounded.unscaledValue().longValueExact(),
                rounded.subtract(exact).unscaledValue().longValueExact());
    }
}
