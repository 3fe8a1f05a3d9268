package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Purpose;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.Protection;

/** Rules 5 and 6: when an order becomes an exit, and when an exit ends with its position. */
final class Lifetimes {
    private final OrderWorker worker;
    private final Links links;
    private final NewExits exits;

    Lifetimes(OrderWorker worker, Links links, NewExits exits) {
        this.exits = exits;
        this.worker = worker;
        this.links = links;
    }

    /** The rebalancer derives a portfolio's stops and targets from its levels, and ends them. */
    void review(SyntheticOrder order) {
        if (order.isHeld()
                || order.purpose().isSweep()
                || Claims.isLeaving(order)
                || order.shard().owners().isExit(order)) {
            return;
        }
        if (becomesExit(order)) {
            convertToExit(order);
        }
        if (!order.role().isExit()) {
            return;
        }
        final long heldLots = Holdings.lots(order);
        if (order.ownerId() != Owner.OPERATOR
                && Holdings.hasWalletPart(order)
                && order.reservedLots() == 0
                && heldLots > Protection.coveredLots(order)) {
            // A strategy's sale counts against its position, so that part shrinks like an entry.
            setOpeningLots(order, Math.max(0, order.leavesLots() - heldLots));
        }
        final long openingLots = Holdings.openingLots(order);
        if (Holdings.closableLots(order) == 0) {
            if (!awaitsHedgedTrade(order)) {
                onFlat(order);
            }
            return;
        }
        order.purpose().setHasPosition(true);
        if (openingLots > 0 && Claims.leavesLots(order) - heldLots < openingLots) {
            setOpeningLots(order, Math.max(0, Claims.leavesLots(order) - heldLots));
        }
        if (order.strategyId() != order.ownerId() && order.strategyId() != Owner.OPERATOR && order.isStop()) {
            detachFromSender(order);
        }
    }

    /** The exits of a hedged trade stay while one leg is flat, because the engine may buy that leg back, or enter again. */
    static boolean awaitsHedgedTrade(SyntheticOrder exit) {
        final HedgedPosition hedge = exit.shard().owners().hedge(exit.ownerId());
        return hedge != null && exit.isArmed() && hedge.isClosedBy(exit.shard(), exit.side());
    }

    /** A level raise can give a strategy's stop to another owner. That strategy must then be unable to cancel or suspend it. */
    private void detachFromSender(SyntheticOrder stop) {
        if (stop.isArmed() || stop.isReady()) {
            exits.reissue(stop, Owner.OPERATOR, RejectReason.REDUCE_ONLY);
        } else {
            worker.withdraw(stop);
        }
    }

    /** A target that no longer opens anything returns to the venue as reduce-only. */
    void setOpeningLots(SyntheticOrder exit, long lots) {
        exit.purpose().setExtraLots(lots);
        worker.publishPurpose(exit);
        if (lots == 0) {
            worker.withdraw(exit);
        }
    }

    static boolean becomesExit(SyntheticOrder order) {
        return order.role() == OrderRole.CONDITIONAL_ENTRY && !hasFired(order) && Holdings.lots(order) > 0;
    }

    /** The quantity beyond the position stays as the entry part. */
    void convertToExit(SyntheticOrder order) {
        OrderEdits.setRole(order, Roles.ofExit(order.terms()));
        setOpeningLots(order, Math.max(0, Claims.leavesLots(order) - Holdings.lots(order)));
        order.reserve(order.openLots());
        order.shard().lostStops().onOrder(order);
    }

    private static boolean hasFired(SyntheticOrder order) {
        return order.terms().type().isTriggered() ? order.isTriggered() : order.filledLots() > 0;
    }

    private void onFlat(SyntheticOrder exit) {
        final Purpose purpose = exit.purpose();
        if (Holdings.hasWalletPart(exit) && !Holdings.sellsWallet(exit)) {
            if (!purpose.hasPosition() && exit.isStop() && exit.isTriggered() && Claims.awaitsEntry(exit)) {
                exits.splitOff(exit);
            } else if (purpose.hasPosition() || hasFired(exit) || (exit.isTriggered() && !Claims.awaitsEntry(exit))) {

                limitToExtra(exit);
            }
        } else if (Holdings.openingLots(exit) > 0 && hasFired(exit)) {
            limitToExtra(exit);
            purpose.setExtraLots(0);
            OrderEdits.setRole(exit, OrderRole.ENTRY);
            if (exit.isReady()) {
                worker.checkAndStart(exit);
            }
        } else if (purpose.hasPosition()
                || ((purpose.extraLots() > 0 || exit.isTriggered()) && !Claims.awaitsEntry(exit))) {
            end(exit);
        }
    }

    private void limitToExtra(SyntheticOrder exit) {
        if (Claims.leavesLots(exit) > exit.purpose().extraLots()) {
            worker.resize(exit, exit.filledLots() + exit.purpose().extraLots());
        }
    }

    private void end(SyntheticOrder exit) {
        if (exit.attempt().state() == OrderState.FILLED) {
            OrderEdits.setQuantityLots(exit, exit.filledLots());
            worker.end(exit, OrderState.FILLED, RejectReason.NONE);
        } else {
            worker.cancel(
                    exit, exit.listKind() == ListKind.BRACKET ? RejectReason.LIST_ENDED : RejectReason.REDUCE_ONLY);
        }
        links.cancelEntryOf(exit);
    }
}
