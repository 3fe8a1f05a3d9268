package io.lockstep.statemachine.engine.order;

/** The type of an order. The engine holds triggered types, so the venue need not support them. */
public enum OrderType {
    /** Fills at any price. */
    MARKET,
    /** Fills at its price or better. */
    LIMIT,
    /** A market order, sent when the price rises to the trigger for a buy, or falls to it for a sell. */
    STOP_MARKET,
    /** A limit order, triggered like a stop. */
    STOP_LIMIT,
    /** A market order, sent when the price falls to the trigger for a buy, or rises to it for a sell. */
    TAKE_PROFIT_MARKET,
    /** A limit order, triggered like a take-profit. */
    TAKE_PROFIT_LIMIT,
    /** A market order, sent when the price has retraced by a distance from its best. */
    TRAILING_STOP;

    /** Whether it waits in the engine for a trigger price. */
    public boolean isTriggered() {
        return this != MARKET && this != LIMIT;
    }

    /** Whether it triggers when the price moves against a position. */
    public boolean isStop() {
        return this == STOP_MARKET || this == STOP_LIMIT || this == TRAILING_STOP;
    }

    /** Whether it is sent without a price. */
    public boolean isAtMarket() {
        return this != LIMIT && this != STOP_LIMIT && this != TAKE_PROFIT_LIMIT;
    }

    /** The type that the venue receives. */
    public OrderType sent() {
        return isAtMarket() ? MARKET : LIMIT;
    }

    /** Whether it is triggered by a price at or above the trigger; otherwise at or below. */
    boolean triggersAbove(Side side) {
        final boolean isTakeProfit = this == TAKE_PROFIT_MARKET || this == TAKE_PROFIT_LIMIT;
        return (side == Side.BUY) != isTakeProfit;
    }
}
