package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import org.jspecify.annotations.Nullable;

/**
 * How orders of a list act on each other. What one of a pair fills, the other must not fill as well: so a triggered stop
 * is sent only when its partner is off the book, and until the venue has said so it waits, even where that is in doubt.
 */
final class OrderLists {
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final Levels levels;
    private final Brackets brackets;
    private final DueStops dueStops;
    final PositionExits exits;
    final Displacement displacement;
    final PortfolioGuard guard;
    final ClosingOrders closing;

    OrderLists(SyntheticOrders orders, OrderWorker worker, RiskEngine risk, RiskScopes scopes, Levels levels) {
        this.orders = orders;
        this.worker = worker;
        this.levels = levels;
        brackets = new Brackets(orders, worker, levels, this);
        dueStops = new DueStops(orders, worker);
        exits = new PositionExits(orders, worker, risk, levels, this);
        guard = new PortfolioGuard(orders, worker, scopes, levels, this);
        closing = new ClosingOrders(orders, worker, levels, this);
        displacement = new Displacement(orders, worker, exits);
    }

    private boolean isCovered(SyntheticOrder order) {
        return order.listKind() == ListKind.BRACKET && levels.has(Behaviour.COVERED_BRACKETS);
    }

    private boolean isCoveredExit(SyntheticOrder order) {
        return Brackets.isExit(order) && isCovered(order);
    }

    boolean keepsDueStops() {
        return levels.has(Behaviour.DUE_STOPS);
    }

    /** Whether somebody relies on an order that is due to close something, so that it is not given up lightly. */
    boolean isReliedOn(SyntheticOrder order) {
        return isCoveredExit(order)
                || exits.isPersistent(order)
                || ClosingOrders.isClosing(order)
                || (keepsDueStops() && DueStops.closes(order));
    }

    /** An order is due. @return whether another one must leave the book first; it is told to */
    boolean mustWaitForRoom(SyntheticOrder order) {
        if (exits.isPersistent(order)) {
            exits.fit(order);
            if (order.terms().isReduceOnly()) {
                return !ClosingOrders.isClosing(order) && dueStops.mustWait(order);
            }
        }
        if (isCoveredExit(order)) {
            Brackets.fit(order);
        } else if (isReliedOn(order)) {
            dueStops.fit(order);
            return !ClosingOrders.isClosing(order) && dueStops.mustWait(order);
        }
        return false;
    }

    /** Whether sending an exit now could close another owner's position. */
    boolean awaitsOthers(SyntheticOrder order) {
        return exits.awaitsOperator(order) || awaitsShare(order);
    }

    /** Whether other exits have reserved too much of the shared position for this one to be sent. */
    boolean awaitsShare(SyntheticOrder order) {
        return displacement.exceedsShare(order) && exits.isPersistent(order);
    }

    /** Whether an exit has to wait for the resting orders that it now displaces. */
    boolean displaces(SyntheticOrder order) {
        return exits.isPersistent(order)
                && exits.isSendable(order.shard(), order.strategyId(), order.terms(), order.leavesLots())
                && (displacement.makeRoomInShare(order)
                        || displacement.makeRoom(order.shard(), order.terms().side(), order.leavesLots()));
    }

    /** Whether an order that may not be sent now is to be tried again. */
    boolean mayPass(SyntheticOrder order, RejectReason reason) {
        if (exits.outlasts(order, reason)) {
            return true;
        }
        return isReliedOn(order)
                && (brackets.mayPass(order, reason) || (keepsDueStops() && DueStops.mayPass(order, reason)));
    }

    /** Whether an order of which an attempt came to nothing is to be tried again; for one that was never sent it needs no retry. */
    boolean isTriedAgain(SyntheticOrder order) {
        final boolean wasNeverSent = order.attempt().state() == OrderState.NOT_SENT && keepsDueStops();
        return (order.retriesLeft() > 0 || wasNeverSent || exits.isResent(order)) && isReliedOn(order);
    }

    /** Whether a triggered order's partner must leave the book first; it is told to. */
    boolean mustWaitForPartner(SyntheticOrder order) {
        if (isCoveredExit(order)) {
            return brackets.mustWait(order);
        }
        if (order.shard().owners().isExit(order)) {
            return true; // the rebalancer clears the way, and starts it
        }
        final SyntheticOrder partner = open(order.partnerId());
        if (partner == null || staysArmed(partner, order)) {
            return false;
        }
        worker.cancel(partner, RejectReason.LIST_ENDED);
        return !partner.isEnded();
    }

    /** Whether a stop goes on protecting the position while its triggered take-profit works. */
    boolean staysArmed(SyntheticOrder partner, SyntheticOrder triggered) {
        return partner.isArmed() && exits.outlives(partner, triggered);
    }

    /** More of an order was filled. */
    void onFill(SyntheticOrder order, long lots) {
        if (isCovered(order)) {
            brackets.onFill(order, lots);
            return;
        }
        if (order.listKind() == ListKind.BRACKET && order.childId() != SyntheticOrder.NONE) {
            LegacyBrackets.protect(order, orders, worker);
        }
        final SyntheticOrder partner = open(order.partnerId());
        if (partner == null) {
            return;
        }
        if (order.listKind() == ListKind.OCO
                && order.goal() != SyntheticOrder.Goal.CANCEL
                && !exits.outlives(partner, order, lots)) {
            worker.cancel(partner, RejectReason.LIST_ENDED);
        } else {
            worker.resize(partner, partner.wantedLots() - lots); // what this one closed, the other need not
        }
    }

    /** An order has ended. */
    void onEnd(SyntheticOrder order) {
        if (isCovered(order)) {
            brackets.onEnd(order);
            return;
        }
        final SyntheticOrder partner = open(order.partnerId());
        if (partner != null) {
            onPartnerEnd(order, partner);
        }
        final SyntheticOrder child = open(order.childId());
        if (child != null && child.isHeld()) {
            onParentEnd(order, child);
        }
        final SyntheticOrder parent = open(order.parentId());
        if (parent != null && order.filledLots() > 0) {
            worker.cancel(parent, RejectReason.LIST_ENDED); // the exit was taken: no further entry
        }
    }

    private void onPartnerEnd(SyntheticOrder ended, SyntheticOrder partner) {
        final boolean wasToLeave = ended.goal() == SyntheticOrder.Goal.CANCEL && keepsDueStops();
        if (ended.state() == OrderState.FILLED && !wasToLeave && !exits.outlives(partner, ended)) {
            worker.cancel(partner, RejectReason.LIST_ENDED);
        } else if (partner.isReady()) {
            worker.checkAndStart(partner); // it waited for this one to be off the book
        }
    }

    /** What was filled of the parent is what its children are about. */
    private void onParentEnd(SyntheticOrder parent, SyntheticOrder child) {
        if (parent.filledLots() == 0) {
            cancelHeld(child);
        } else if (parent.listKind() == ListKind.OTO) {
            OrderEdits.setQuantityLots(child, Math.min(child.terms().quantityLots(), parent.filledLots()));
            worker.release(child);
        }
    }

    private void cancelHeld(SyntheticOrder child) {
        final SyntheticOrder sibling = open(child.partnerId());
        worker.cancel(child, RejectReason.LIST_ENDED);
        if (sibling != null) {
            worker.cancel(sibling, RejectReason.LIST_ENDED);
        }
    }

    private @Nullable SyntheticOrder open(long orderId) {
        return orderId == SyntheticOrder.NONE ? null : orders.findOpen(orderId);
    }
}
