package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.order.OrderType;

/** The exits that can be attached to a position. The engine holds them, and sends a market order when one is triggered. */
public enum ExitKind {
    STOP_LOSS(OrderType.STOP_MARKET),
    TRAILING_STOP(OrderType.TRAILING_STOP),
    TAKE_PROFIT(OrderType.TAKE_PROFIT_MARKET);

    private final OrderType orderType;

    ExitKind(OrderType orderType) {
        this.orderType = orderType;
    }

    OrderType orderType() {
        return orderType;
    }
}
