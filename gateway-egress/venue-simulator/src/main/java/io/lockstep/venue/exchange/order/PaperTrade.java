package io.lockstep.venue.exchange.order;

import io.lockstep.venue.exchange.common.Decimals;
import java.math.BigDecimal;

/**
 * A trade of one of our orders.
 *
 * @param orderListId of the list that the order is part of; -1 is none
 * @param quoteUnits what was exchanged, rounded toward zero
 * @param realisedUnits profit of what it closed of a USD-M position, before the fee; 0 in spot
 * @param feeRefundMicros by how much {@code feeUnits} was rounded up
 */
public record PaperTrade(
        long tradeId,
        long orderId,
        long orderListId,
        OrderSide side,
        long timeNs,
        long priceTicks,
        long quantityLots,
        long quoteUnits,
        long feeUnits,
        String feeAsset,
        boolean isMaker,
        long realisedUnits,
        PositionSide positionSide,
        long feeRefundMicros) {
    /** A unit of 10^-8 has a million micros. */
    public static final int MICRO_DECIMALS = 14;

    public BigDecimal exactFee() {
        return BigDecimal.valueOf(feeUnits, -Decimals.MONEY_EXPONENT)
                .subtract(BigDecimal.valueOf(feeRefundMicros, MICRO_DECIMALS))
                .stripTrailingZeros();
    }
}
