package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;

/** The quantity of a leg's orders that has been unresolved since one review of a scope, such as the day's first. */
final class PendingOrders {
    /** Negative for sells. */
    private long openUnits;

    /** A later order, such as a replacement, cannot have filled before that review. */
    private long lastOrderId;

    /** The other leg's price at that review. */
    private long partnerTicks;

    void set(long newOpenUnits, long newLastOrderId, long newPartnerTicks) {
        openUnits = newOpenUnits;
        lastOrderId = newOpenUnits == 0 ? 0 : newLastOrderId;
        partnerTicks = newOpenUnits == 0 ? 0 : newPartnerTicks;
    }

    long openUnits() {
        return openUnits;
    }

    long partnerTicks() {
        return partnerTicks;
    }

    void onFill(SyntheticOrder order, long units) {
        if (order.orderId() <= lastOrderId && HedgeLeg.isImmediate(order, side())) {
            limitTo(Math.max(0, Math.abs(openUnits) - units));
        }
    }

    /** Drops the quantity that has ended without a fill. */
    void resolve(HedgeLeg leg) {
        if (openUnits != 0) {
            limitTo(liveUnits(leg));
        }
    }

    /** Exceeds {@link #openUnits} if the orders were larger than the imbalance, or if one has been retried. */
    long liveUnits(HedgeLeg leg) {
        return leg.liveUnits(side(), lastOrderId);
    }

    private Side side() {
        return openUnits > 0 ? Side.BUY : Side.SELL;
    }

    private void limitTo(long units) {
        set(Math.clamp(openUnits, -units, units), lastOrderId, partnerTicks);
    }

    void visit(HedgeValues.Visitor visitor) {
        openUnits = visitor.visit(openUnits);
        if (openUnits != 0) {
            lastOrderId = visitor.visit(lastOrderId);
            partnerTicks = visitor.visit(partnerTicks);
        }
    }
}
