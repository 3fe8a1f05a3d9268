package io.lockstep.venue.exchange.order;

/**
 * A trade of one of our orders.
 *
 * @param orderListId of the list that the order is part of; -1 is none
 * @param quoteUnits what was exchanged, rounded toward zero
 * @param realisedUnits profit of what it closed of a USD-M position, before the fee; 0 in spot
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
        PositionSide positionSide) {}
