package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.time.Timers;

/** Rule 8: an owner's due stops and closes that are each below the venue's minimum are sent as one order. */
final class Remainders {
    private final SyntheticOrders orders;
    private final OrderWorker worker;

    Remainders(SyntheticOrders orders, OrderWorker worker) {
        this.orders = orders;
        this.worker = worker;
    }

    /** Moves the others' quantities to this exit, if together they reach the minimum. Returns whether it did. */
    boolean mergeInto(SyntheticOrder exit) {
        final Shard shard = exit.shard();
        long lots = exit.leavesLots();
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            lots += joins(order, exit) ? order.leavesLots() : 0;
        }
        final long closableLots = Math.min(lots, Holdings.lots(exit));
        if (closableLots <= exit.leavesLots()
                || !isMergeable(exit)
                || !OrderSizes.isTradable(shard, exit.side().sign() * closableLots)) {
            return false;
        }
        worker.resize(exit, exit.filledLots() + lots);
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (joins(order, exit)) {
                worker.cancel(order, order.reason());
            }
        }
        return true;
    }

    /** Whether another close of the whole shard is still working, whose rest this one can join. */
    static boolean awaitsAnotherClose(SyntheticOrder close) {
        final Shard shard = close.shard();
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.ownerId() == Owner.ANY
                    && order.role() == OrderRole.CLOSE
                    && order != close
                    && OrderSizes.isTradable(shard, order.side().sign() * order.leavesLots())) {
                return shard.owners().completeExits();
            }
        }
        return false;
    }

    /** A stop never becomes part of a close, which raises no alert. */
    private boolean joins(SyntheticOrder order, SyntheticOrder exit) {
        return order != exit
                && order.ownerId() == exit.ownerId()
                && order.side() == exit.side()
                && (order.reason() == RejectReason.QUANTITY_BELOW_MINIMUM
                        || order.reason() == RejectReason.NOTIONAL_BELOW_MINIMUM)
                && (order.role() == OrderRole.CLOSE || exit.role() == OrderRole.STOP)
                && !OrderSizes.isTradable(order.shard(), order.side().sign() * order.leavesLots())
                && isMergeable(order);
    }

    private boolean isMergeable(SyntheticOrder order) {
        return (order.role() == OrderRole.STOP || order.role() == OrderRole.CLOSE)
                && order.isReady()
                && order.terms().type().isAtMarket()
                && order.expiryTimerId() == Timers.NONE
                && order.purpose().extraLots() == 0
                && order.shard().owners().find(order.ownerId()) == null
                && orders.findOpen(order.parentId()) == null;
    }
}
