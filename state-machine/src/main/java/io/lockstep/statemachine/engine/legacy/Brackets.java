package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import org.jspecify.annotations.Nullable;

/**
 * How the orders of a bracket act on each other since {@link Behaviour#COVERED_BRACKETS}:
 * whatever the entry fills, and however late it is told, there is an exit for it. An entry's child is one of its exits that is
 * open; when none is left, the last one where it has closed something, or ended with the entry.
 */
final class Brackets {
    private final SyntheticOrders orders;
    private final OrderLists lists;
    private final OrderWorker worker;
    private final Levels levels;
    private final OrderTerms atMarket = new OrderTerms();

    Brackets(SyntheticOrders orders, OrderWorker worker, Levels levels, OrderLists lists) {
        this.lists = lists;
        this.orders = orders;
        this.worker = worker;
        this.levels = levels;
    }

    static boolean isExit(SyntheticOrder order) {
        return order.listKind() == ListKind.BRACKET && order.parentId() != SyntheticOrder.NONE;
    }

    /** Whether others must leave the book before an exit closes what there is; they are told to. */
    boolean mustWait(SyntheticOrder exit) {
        final boolean isEntryThere = isThereWhenCancelled(exit.parentId());
        final SyntheticOrder partner = open(exit.partnerId());
        final boolean isPartnerThere =
                partner != null && !lists.staysArmed(partner, exit) && isThereWhenCancelled(exit.partnerId());
        return isEntryThere || isPartnerThere;
    }

    private boolean isThereWhenCancelled(long orderId) {
        final SyntheticOrder order = open(orderId);
        if (order == null) {
            return false;
        }
        worker.cancel(order, RejectReason.LIST_ENDED);
        return !order.isEnded();
    }

    /**
     * Whether an exit that may not be sent now may be later: it is tried again, because nobody else closes what it is for.
     * One that is too small may grow while the entry is open.
     */
    boolean mayPass(SyntheticOrder exit, RejectReason reason) {
        return switch (reason) {
            case NO_GATEWAY, STALE_BOOK, INSTRUMENT_CLOSED, SHARD_IN_DOUBT, SELF_TRADE, ORDER_RATE, PRICE_BAND -> true;
            case QUANTITY_BELOW_MINIMUM, NOTIONAL_BELOW_MINIMUM -> open(exit.parentId()) != null;
            default -> false;
        };
    }

    /** An exit is due: fees, or somebody's own hand, may have left less than the entry has filled. */
    static void fit(SyntheticOrder exit) {
        final long held = -exit.terms().side().sign() * exit.shard().position().lots();
        final long others = exit.shard().exposure().workingLots(exit.terms().side()) - exit.reservedLots();
        final long stepLots = exit.shard().instrument().quantityStepLots();
        final long closable = Math.max(0, held - others) / stepLots * stepLots;
        if (closable > 0 && closable < exit.leavesLots()) {
            OrderEdits.setQuantityLots(exit, exit.filledLots() + closable);
        }
    }

    /** More of an order was filled. */
    void onFill(SyntheticOrder order, long lots) {
        if (!isExit(order)) {
            cover(order, lots);
            return;
        }
        final SyntheticOrder partner = open(order.partnerId());
        if (partner != null) {
            worker.resize(partner, partner.wantedLots() - lots); // what this one closed, the other need not
        }
    }

    private void cover(SyntheticOrder entry, long lots) {
        final SyntheticOrder exit = open(entry.childId());
        if (exit == null) {
            final boolean wasToLeave = entry.goal() == SyntheticOrder.Goal.CANCEL || closesLateEntries();
            if (entry.childId() != SyntheticOrder.NONE && wasToLeave) {
                closeAtMarket(entry, lots);
            }
            return;
        }
        final SyntheticOrder other = open(exit.partnerId());
        final boolean isFirst = entry.filledLots() == lots;
        if (other != null) {
            worker.resize(other, isFirst ? lots : other.wantedLots() + lots);
        }
        worker.resize(exit, isFirst ? lots : exit.wantedLots() + lots);
        if (other != null && other.isHeld()) {
            worker.release(other);
        }
        if (exit.isHeld()) {
            worker.release(exit);
        }
    }

    private boolean closesLateEntries() {
        return levels.has(Behaviour.LATE_ENTRIES);
    }

    /** It was told after an exit had closed everything, or after there seemed to be nothing to close. */
    private void closeAtMarket(SyntheticOrder entry, long lots) {
        if (!orders.hasRoom(1)) {
            return;
        }
        atMarket.begin(entry.terms().side().opposite(), lots)
                .type(OrderType.MARKET, 0)
                .flags(false, true);
        final SyntheticOrder exit = orders.add(orders.newOrderId());
        exit.begin(entry.shard(), entry.strategyId(), atMarket);
        exit.link(ListKind.BRACKET, SyntheticOrder.NONE, entry.orderId(), SyntheticOrder.NONE);
        OrderEdits.setChildId(entry, exit.orderId());
        exit.restoreClosesShareOnly(entry.closesShareOnly());
        worker.begin(exit, true);
        OrderEdits.setHeld(exit, false);
        worker.trigger(exit);
    }

    /** An order has ended. */
    void onEnd(SyntheticOrder order) {
        if (isExit(order)) {
            onExitEnd(order);
            return;
        }
        final SyntheticOrder exit = open(order.childId());
        final SyntheticOrder other = exit == null ? null : open(exit.partnerId());
        if (exit != null) {
            onEntryEnd(order, exit);
        }
        if (other != null) {
            onEntryEnd(order, other);
        }
    }

    private void onEntryEnd(SyntheticOrder entry, SyntheticOrder exit) {
        if (entry.filledLots() == 0) {
            worker.cancel(exit, RejectReason.LIST_ENDED);
        } else {
            startIfAlone(exit);
        }
    }

    private void onExitEnd(SyntheticOrder exit) {
        final SyntheticOrder partner = open(exit.partnerId());
        final SyntheticOrder entry = orders.find(exit.parentId());
        if (entry != null && entry.childId() == exit.orderId()) {
            final boolean hadNothingToClose = exit.reason() == RejectReason.LIST_ENDED && closesLateEntries();
            final long last = exit.filledLots() > 0 || hadNothingToClose ? exit.orderId() : SyntheticOrder.NONE;
            OrderEdits.setChildId(entry, partner == null ? last : partner.orderId());
        }
        if (partner != null && exit.state() == OrderState.FILLED && !lists.exits.outlives(partner, exit)) {
            worker.cancel(partner, RejectReason.LIST_ENDED);
        } else if (partner != null) {
            startIfAlone(partner);
        }
        if (entry != null && exit.filledLots() > 0) {
            worker.cancel(entry, RejectReason.LIST_ENDED); // no further entry
        }
    }

    /** It waited for the others to be off the book. */
    private void startIfAlone(SyntheticOrder exit) {
        final SyntheticOrder partner = open(exit.partnerId());
        final boolean isAlone =
                partner == null || (partner.isArmed() && exit.terms().type().isTriggered());
        if (exit.isReady() && isAlone && open(exit.parentId()) == null) {
            worker.checkAndStart(exit);
        }
    }

    private @Nullable SyntheticOrder open(long orderId) {
        return orderId == SyntheticOrder.NONE ? null : orders.findOpen(orderId);
    }
}
