package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.RiskScope;

/** An operator's cancellation of a whole scope, which either keeps the exits or records the stops that it removes. */
public final class ScopeCancels {
    private final SyntheticOrders orders;
    private final OrderDesk desk;
    private final Levels levels;

    public ScopeCancels(SyntheticOrders orders, OrderDesk desk, Levels levels) {
        this.orders = orders;
        this.desk = desk;
        this.levels = levels;
    }

    public void cancelAll(RiskScope scope) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (OrderDesk.isWithin(order, scope) && levels.has(Behaviour.VISIBLE_PROTECTION)) {
                order.shard().lostStops().remember(order);
            }
        }
        desk.cancelAll(scope);
    }

    /** A held exit stays with its entry: it ends with it, or protects a fill that is still under way. */
    public void cancelEntries(RiskScope scope) {
        cancelEntries(scope, true);
        cancelEntries(scope, false);
    }

    private void cancelEntries(RiskScope scope, boolean heldOnly) {
        SyntheticOrder order = orders.firstOpen();
        while (order != null) {
            final SyntheticOrder next = orders.after(order);
            if (OrderDesk.isWithin(order, scope) && (order.held || !heldOnly) && !isKept(order)) {
                desk.cancel(order);
            }
            order = next != null && next.isEnded() ? orders.firstOpen() : next;
        }
    }

    private boolean isKept(SyntheticOrder order) {
        final SyntheticOrder partner = orders.findOpen(order.partnerId);
        final SyntheticOrder entry = order.held ? orders.findOpen(order.parentId) : null;
        return isExit(order)
                || (partner != null && partner.side() == order.side() && isExit(partner))
                || (entry != null && entry.shard() == order.shard() && entry.side() != order.side());
    }

    private static boolean isExit(SyntheticOrder order) {
        final boolean opposesPosition =
                order.side().sign() * order.shard().position().lots() < 0;
        return OrderDesk.guards(order) || (opposesPosition && order.terms.reduceOnly) || Protection.isStop(order);
    }
}
