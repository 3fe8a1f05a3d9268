package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.RejectReason;

/** Changes single fields of an order, for the exit rules and for snapshots. Nothing is published. */
public final class OrderEdits {
    private OrderEdits() {}

    public static void setRole(SyntheticOrder order, OrderRole role) {
        if (!order.isEnded()) {
            order.shard().orders().count(order.role(), -1);
            order.shard().orders().count(role, 1);
        }
        order.purpose().role = role;
    }

    public static void setQuantityLots(SyntheticOrder order, long lots) {
        order.terms.quantityLots = lots;
    }

    public static void setReduceOnly(SyntheticOrder order, boolean value) {
        order.terms.reduceOnly = value;
    }

    public static void setHeld(SyntheticOrder order, boolean value) {
        order.held = value;
    }

    public static void setReason(SyntheticOrder order, RejectReason reason) {
        order.reason = reason;
    }

    public static void setRetriesLeft(SyntheticOrder order, int count) {
        order.retriesLeft = count;
    }

    public static void setSlicesLeft(SyntheticOrder order, int count) {
        order.slicesLeft = count;
    }

    public static void setExtremeTicks(SyntheticOrder order, long ticks) {
        order.extremeTicks = ticks;
    }

    public static void setChildId(SyntheticOrder order, long orderId) {
        order.childId = orderId;
    }

    /** A limit order then waits in the engine for the quote to reach its price, and is sent at market. */
    public static void turnIntoTakeProfit(SyntheticOrder target) {
        target.terms.trigger(TriggerBy.QUOTE, target.terms.priceTicks, 0).type(OrderType.TAKE_PROFIT_MARKET, 0);
        target.terms.postOnly = false;
        target.triggered = false;
    }

    /** Puts an order in the place that another has in its list. */
    public static void moveLinks(SyntheticOrders orders, SyntheticOrder from, SyntheticOrder to) {
        final long none = SyntheticOrder.NONE;
        final SyntheticOrder partner = orders.find(from.partnerId);
        final SyntheticOrder entry = orders.find(from.parentId);
        if (partner != null && partner.partnerId == from.orderId) {
            partner.partnerId = to.orderId;
        }
        if (entry != null && entry.childId == from.orderId) {
            entry.childId = to.orderId;
        }
        to.link(from.listKind, from.partnerId, from.parentId, from.childId);
        from.link(ListKind.SINGLE, none, none, none);
    }

    public static void restoreProgress(
            SyntheticOrder order, long filledLots, OrderState state, RejectReason reason, int retries) {
        order.filledLots = filledLots;
        order.state = state;
        order.reason = reason;
        order.retriesLeft = retries;
    }

    public static void restoreGoal(SyntheticOrder order, SyntheticOrder.Goal goal, long priceTicks, long quantityLots) {
        order.goal = goal;
        order.newPriceTicks = priceTicks;
        order.newQuantityLots = quantityLots;
    }

    public static void restoreWaiting(
            SyntheticOrder order,
            boolean isHeld,
            boolean isTriggered,
            boolean hasExpired,
            long extremeTicks,
            int slicesLeft) {
        order.held = isHeld;
        order.triggered = isTriggered;
        order.expired = hasExpired;
        order.extremeTicks = extremeTicks;
        order.slicesLeft = slicesLeft;
    }

    public static void restoreTimers(SyntheticOrder order, long expiryTimerId, long sliceTimerId) {
        order.expiryTimerId = expiryTimerId;
        order.sliceTimerId = sliceTimerId;
    }
}
