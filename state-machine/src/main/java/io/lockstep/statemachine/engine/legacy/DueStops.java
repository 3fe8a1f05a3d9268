package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;

/**
 * Stops and take-profits that are due and close something, since {@link io.lockstep.statemachine.engine.Behaviour#DUE_STOPS}:
 * somebody relies on them, so they are not given up because they may not be sent right now.
 */
final class DueStops {
    private final SyntheticOrders orders;
    private final OrderWorker worker;

    DueStops(SyntheticOrders orders, OrderWorker worker) {
        this.orders = orders;
        this.worker = worker;
    }

    /** Whether it waited for its price, and there is something that it closes. One that is spread over a time is not urgent. */
    static boolean closes(SyntheticOrder order) {
        return order.terms().type().isTriggered()
                && order.terms().algorithm() != Algorithm.TWAP
                && (isOfWallet(order)
                        || order.terms().side().sign()
                                        * order.shard().position().lots()
                                < 0);
    }

    /** A sale on spot is of what the account has, whoever bought it; unless it may only reduce the position. */
    private static boolean isOfWallet(SyntheticOrder order) {
        return order.terms().side() == Side.SELL
                && !order.terms().isReduceOnly()
                && order.shard().instrument().kind().isSpot();
    }

    /** What there is for it to close; more than any order asks for where nothing bounds it. */
    private static long heldLots(SyntheticOrder order) {
        final Shard shard = order.shard();
        if (order.terms().isReduceOnly()) {
            return -order.terms().side().sign() * shard.position().lots();
        }
        return isOfWallet(order) && shard.accounts().isHeldKnown()
                ? shard.accounts().heldUnits() / shard.instrument().unitsPerLot()
                : Long.MAX_VALUE;
    }

    /** What others of its side are about to take of that. */
    private static long othersLots(SyntheticOrder order) {
        return order.shard().exposure().workingLots(order.terms().side()) - order.reservedLots();
    }

    /** It asks for no more than there is: fees, or somebody's own hand, may have left less. */
    void fit(SyntheticOrder order) {
        final long stepLots = order.shard().instrument().quantityStepLots();
        final long heldLots = heldLots(order) / stepLots * stepLots;
        if (heldLots > 0 && heldLots < order.leavesLots()) {
            OrderEdits.setQuantityLots(order, order.filledLots() + heldLots);
        }
    }

    /**
     * Whether another order of its owner is about to close the same, and must leave the book first. It is told to, and from
     * now on the two are a pair.
     */
    boolean mustWait(SyntheticOrder due) {
        if (!isAlone(due) || due.leavesLots() <= heldLots(due) - othersLots(due)) {
            return false;
        }
        SyntheticOrder other = orders.firstOpen();
        while (other != null && !isInTheWay(other, due)) {
            other = orders.after(other);
        }
        if (other == null) {
            return false;
        }
        due.link(ListKind.OCO, other.orderId(), SyntheticOrder.NONE, SyntheticOrder.NONE);
        other.link(ListKind.OCO, due.orderId(), SyntheticOrder.NONE, SyntheticOrder.NONE);
        worker.cancel(other, RejectReason.LIST_ENDED);
        return true;
    }

    /** One that rests at the venue; the others are over soon. */
    private boolean isInTheWay(SyntheticOrder order, SyntheticOrder due) {
        return order != due
                && order.shard() == due.shard()
                && order.strategyId() == due.strategyId()
                && order.terms().side() == due.terms().side()
                && !order.terms().isImmediate()
                && !order.attempt().state().isFinal()
                && isAlone(order);
    }

    private boolean isAlone(SyntheticOrder order) {
        return order.listKind() == ListKind.SINGLE
                || (order.listKind() == ListKind.OCO && orders.findOpen(order.partnerId()) == null);
    }

    /** Whether it may be sent later, because only what others are about to close is missing. */
    static boolean mayPass(SyntheticOrder order, RejectReason reason) {
        return (reason == RejectReason.REDUCE_ONLY || reason == RejectReason.BALANCE)
                && heldLots(order) > 0
                && othersLots(order) > 0;
    }
}
