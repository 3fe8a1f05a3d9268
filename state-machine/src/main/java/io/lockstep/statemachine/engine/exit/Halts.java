package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;

/** Rule 7: cancels entries, and keeps exits. */
final class Halts {
    private final SyntheticOrders orders;
    private final OrderDesk desk;
    private final Lifetimes lifetimes;
    private final Reconciler reconciler;

    Halts(ExitParts parts, Lifetimes lifetimes, Reconciler reconciler) {
        orders = parts.state().orders();
        desk = parts.desk();
        this.lifetimes = lifetimes;
        this.reconciler = reconciler;
    }

    void onHalt(RiskScope scope) {
        keepLimitExits(scope);
        cancelExcept(scope, order -> survivesHalt(order, scope.suspendsExits()));
        desk.backstopAgenda().addAll();
    }

    /** The order of a portfolio's limit exit is cancelled, but its target stays. */
    private void keepLimitExits(RiskScope scope) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            final PortfolioLeg leg = order.shard().owners().find(order.strategyId());
            if (leg != null
                    && order.role() == OrderRole.REDUCTION
                    && OrderDesk.isWithin(order, scope)
                    && !Claims.isLeaving(order)) {
                leg.target().limit().onWithdrawal(order.orderId());
            }
        }
    }

    /** After a loss of records, a portfolio derives its exits again, under ids that are safe. */
    private boolean survivesHalt(SyntheticOrder order, boolean isKill) {
        final Shard shard = order.shard();
        if (order.role().isExit()) {
            return !(order.orderId() < orders.firstSafeId()
                    && order.isArmed()
                    && shard.owners().isExit(order));
        }
        return order.role() == OrderRole.REDUCTION
                && ExitRules.isUrgent(order.terms())
                && !order.isHeld()
                && (!isKill || ExitRules.isOperatorClose(shard, order.strategyId(), order.terms()));
    }

    void onStrategyStopped(RiskScope scope) {
        cancelExcept(scope, Halts::protectsPosition);
    }

    void onStrategyExited(RiskScope scope) {
        cancelExcept(
                scope, order -> protectsPosition(order) || TradeEnds.isClose(order, order.ownerId(), order.side()));
    }

    /** An exit without a position has no further use. */
    private static boolean protectsPosition(SyntheticOrder order) {
        return order.role().isExit()
                && (order.isHeld()
                        || order.shard().owners().isExit(order)
                        || Holdings.lots(order) > 0
                        || Claims.awaitsEntry(order)
                        || Lifetimes.awaitsHedgedTrade(order));
    }

    void cancelEntries(RiskScope scope) {
        cancelExcept(scope, order -> order.role().reduces() || closesParent(order));
    }

    /** The opposite limit order of an OTO. */
    private boolean closesParent(SyntheticOrder order) {
        final SyntheticOrder parent = order.isHeld() ? orders.findOpen(order.parentId()) : null;
        return parent != null && parent.shard() == order.shard() && parent.side() != order.side();
    }

    private void cancelExcept(RiskScope scope, OrderDesk.Kept kept) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (OrderDesk.isWithin(order, scope) && !Claims.isLeaving(order)) {
                dropEntryPart(order);
                reconciler.onChange(order);
            } else if (scope.kind() == Scope.STRATEGY && order.ownerId() == scope.id()) {
                reconciler.onChange(order);
            }
        }
        desk.cancelAll(scope, order -> !Claims.isLeaving(order) && kept.includes(order));
    }

    /** A stop entry stays as a stop while a fill may be under way that it would protect. */
    private void dropEntryPart(SyntheticOrder order) {
        // The fill that opens a position can also cause the halt, before the reconciler has reviewed the order.
        if (!order.isHeld()
                && Lifetimes.becomesExit(order)
                && order.shard().owners().completeExits()) {
            lifetimes.convertToExit(order);
        }
        if (order.role() == OrderRole.CONDITIONAL_ENTRY
                && !order.isTriggered()
                && (Claims.awaitsEntry(order) || Holdings.lots(order) > 0)) {
            OrderEdits.setRole(order, Roles.ofExit(order.terms()));
            desk.worker().publishPurpose(order);
        } else if (Holdings.openingLots(order) > 0) {
            lifetimes.setOpeningLots(order, 0);
        }
    }
}
