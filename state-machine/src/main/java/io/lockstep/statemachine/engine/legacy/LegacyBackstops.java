package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.BackstopPlan;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import org.jspecify.annotations.Nullable;

/** What a backstop's fill does to other orders. */
final class LegacyBackstops implements ExitPolicy.BackstopRules {
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final LegacyPlan plan;
    private final RecoveredStops recovered;

    LegacyBackstops(ExitParts parts) {
        orders = parts.state().orders();
        worker = parts.desk().worker();
        plan = new LegacyPlan(orders, parts.state().scopes());
        recovered = new RecoveredStops(orders, parts.desk(), parts.backstops());
    }

    @Override
    public BackstopPlan plan() {
        return plan;
    }

    @Override
    public void onUnknownOrder(Shard shard, ExecutionReport report) {
        recovered.onUnknownOrder(shard, report);
    }

    @Override
    public boolean isOutOfDate(SyntheticOrder deferred) {
        return PositionExits.exceedsPosition(deferred);
    }

    /** The fill replaces that of the owner's stops, and of the orders that were waiting to close the same quantity. */
    @Override
    public void onFill(SyntheticOrder backstop, long lots) {
        final PortfolioLeg leg = backstop.shard().owners().find(backstop.strategyId());
        if (leg == null) {
            shrinkStops(backstop, lots);
        } else {
            leg.onBackstopFill();
            cancelExits(backstop);
        }
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (isRacing(order, backstop) && !order.terms().isReduceOnly()) {
                // It was reduce-only because it fitted the position. A further attempt must be so too.
                OrderEdits.setReduceOnly(order, true);
                order.shard().countReduceOnly(1);
            }
            final boolean sharesPosition = order.strategyId() == backstop.strategyId()
                    || order.shard().owners().find(order.strategyId()) == null;
            if (order.shard() == backstop.shard()
                    && order.attempt().isDeferred()
                    && order.terms().side() == backstop.terms().side()
                    && sharesPosition) {
                if (order.terms().type().isTriggered()
                        && !order.shard().owners().isExit(order)) {
                    worker.resize(order, order.wantedLots()); // it is checked again
                } else {
                    worker.cancel(order, RejectReason.REDUCE_ONLY);
                }
            }
        }
    }

    /** Whether the owner's own close is on its way to the venue, with a quantity from before the backstop's fill. */
    private static boolean isRacing(SyntheticOrder order, SyntheticOrder backstop) {
        return order.shard() == backstop.shard()
                && order.strategyId() == backstop.strategyId()
                && order.terms().side() == backstop.terms().side()
                && order.terms().isImmediate()
                && isSent(order);
    }

    private void cancelExits(SyntheticOrder backstop) {
        SyntheticOrder order = orders.firstOpen();
        while (order != null) {
            final SyntheticOrder next = orders.after(order);
            if (order.shard() == backstop.shard()
                    && order.strategyId() == backstop.strategyId()
                    && (order.isArmed() || isRacing(order, backstop))) {
                worker.cancel(order, RejectReason.NONE);
            }
            order = next;
        }
    }

    private void shrinkStops(SyntheticOrder backstop, long lots) {
        long restLots = lots;
        for (SyntheticOrder stop = nearestStop(backstop); stop != null && restLots > 0; stop = nearestStop(backstop)) {
            final long part = Math.clamp(stop.wantedLots() - stop.filledLots(), 0, restLots);
            final SyntheticOrder partner = orders.findOpen(stop.partnerId());
            final SyntheticOrder entry = orders.findOpen(stop.parentId());
            restLots -= part;
            worker.resize(stop, stop.wantedLots() - part);
            if (partner != null) {
                worker.resize(partner, partner.listKind() == ListKind.BRACKET ? partner.wantedLots() - part : 0);
            }
            if (entry != null) {
                worker.cancel(entry, RejectReason.LIST_ENDED);
            }
        }
    }

    private @Nullable SyntheticOrder nearestStop(SyntheticOrder backstop) {
        final Side side = backstop.terms().side();
        SyntheticOrder nearest = null;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard() == backstop.shard()
                    && BackstopPlan.isStopOf(order, backstop.strategyId(), side)
                    && (nearest == null || precedes(order, nearest))) {
                nearest = order;
            }
        }
        return nearest;
    }

    /** A stop that is at the venue comes last, because it closes its own quantity. */
    private static boolean precedes(SyntheticOrder stop, SyntheticOrder other) {
        return isSent(stop) == isSent(other)
                ? stop.terms().side().sign()
                                * (stop.terms().triggerTicks() - other.terms().triggerTicks())
                        < 0
                : isSent(other);
    }

    private static boolean isSent(SyntheticOrder order) {
        return order.attempt().liveLots() > 0 && !order.attempt().isDeferred();
    }
}
