package io.lockstep.venue.exchange.book;

import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;

/** The fee of a forced order: a share of its notional, but no more than the margin that its fill leaves. */
public record LiquidationFee(long ppm) {
    long units(PaperOrder order, long priceTicks, long lots) {
        final long bankruptcyTicks = order.terms().priceTicks();
        return Math.min(
                Decimals.product(order.listing().notionalUnits(priceTicks, lots), ppm, -6),
                order.listing().notionalUnits(Math.abs(priceTicks - bankruptcyTicks), lots));
    }
}
