package io.lockstep.statemachine.engine.order;

/** What follows for an order from an attempt that has not ended. */
final class LiveAttempts {
    private LiveAttempts() {}

    static OrderState orderState(SyntheticOrder order) {
        return order.attempt.state == OrderState.WORKING && order.filledLots > 0
                ? OrderState.PARTIALLY_FILLED
                : order.attempt.state;
    }

    /** An earlier attempt filled late, so the present one asks for too much: it must go. */
    static void shrink(SyntheticOrder order) {
        if (order.attempt.liveLots() <= order.leavesLots() || order.goal == SyntheticOrder.Goal.CANCEL) {
            return;
        }
        if (order.wantedLots() <= order.filledLots) {
            order.goal = SyntheticOrder.Goal.CANCEL;
        } else if (order.goal == SyntheticOrder.Goal.FILL) {
            order.goal = SyntheticOrder.Goal.REPLACE;
            order.newPriceTicks = order.terms.priceTicks;
            order.newQuantityLots = order.terms.quantityLots;
        }
    }

    /** Adds the attempt to the book's own quotes, or with a negative number removes it. */
    static void quote(SyntheticOrder order, int delta) {
        if (!order.terms.type.isAtMarket()) {
            order.shard().book().ownQuotes().change(order.terms.side, order.attempt.priceTicks, delta);
        }
    }
}
