package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import org.jspecify.annotations.Nullable;

/** Rule 4: how the orders of an OCO, OTO or bracket affect each other. */
final class Links {
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final NewExits exits;

    Links(ExitParts parts, NewExits exits) {
        orders = parts.state().orders();
        worker = parts.desk().worker();
        this.exits = exits;
    }

    private @Nullable SyntheticOrder open(long orderId) {
        return orderId == SyntheticOrder.NONE ? null : orders.findOpen(orderId);
    }

    private static boolean areExits(SyntheticOrder order, SyntheticOrder partner) {
        return order.role().isExit() && partner.role().isExit() && order.side() == partner.side();
    }

    /** Cancels the entry and the partner of an order that triggers. A stop stays, because the order may not fill. */
    void onTrigger(SyntheticOrder order) {
        final SyntheticOrder partner = open(order.partnerId());
        if (partner != null && !(areExits(order, partner) && partner.role() == OrderRole.STOP)) {
            worker.cancel(partner, RejectReason.LIST_ENDED);
        }
        cancelEntryOf(order);
    }

    void cancelEntryOf(SyntheticOrder exit) {
        final SyntheticOrder entry = open(exit.parentId());
        if (entry != null) {
            worker.cancel(entry, RejectReason.LIST_ENDED);
        }
    }

    /** Whether the partner or the entry of an order could still change the quantity that it needs. */
    boolean awaitsOthers(SyntheticOrder order) {
        final SyntheticOrder partner = open(order.partnerId());
        return (partner != null && partner.reservedLots() > 0)
                || (order.terms().type() != OrderType.LIMIT && open(order.parentId()) != null);
    }

    void onFill(SyntheticOrder order, long lots) {
        final SyntheticOrder partner = open(order.partnerId());
        if (partner != null && (areExits(order, partner) || Claims.isLeaving(order))) {
            partner.purpose().setExtraLots(Math.max(0, partner.purpose().extraLots() - ofExtraPart(order, lots)));
            worker.resize(partner, partner.wantedLots() - lots);
        } else if (partner != null) {
            worker.cancel(partner, RejectReason.LIST_ENDED);
        }
    }

    /** How much of a fill belongs to the entry or wallet part, which fills last. */
    private static long ofExtraPart(SyntheticOrder order, long lots) {
        final long extraLots = order.purpose().extraLots();
        return extraLots == 0 ? 0 : Math.clamp(order.filledLots() - (order.wantedLots() - extraLots), 0, lots);
    }

    /** Unowned coins that an exit has sold in place of its position count against its wallet part, and against its partner's. */
    void onUnownedSale(SyntheticOrder exit, long lots, long unownedLots) {
        shrinkWalletParts(exit, unownedLots - ofExtraPart(exit, lots));
    }

    /** Takes a quantity of unowned coins from an exit and its partner. */
    void shrinkWalletParts(SyntheticOrder exit, long lots) {
        if (lots > 0 && Holdings.hasWalletPart(exit)) {
            shrinkWalletPart(exit, lots);
            shrinkWalletPart(open(exit.partnerId()), lots);
        }
    }

    private static void shrinkWalletPart(@Nullable SyntheticOrder exit, long lots) {
        if (exit != null && Holdings.hasWalletPart(exit)) {
            exit.purpose()
                    .setExtraLots(Holdings.toStep(
                            exit.shard(), Math.max(0, exit.purpose().extraLots() - lots)));
        }
    }

    /** A fill of a protected entry has added to the position. If its exits have ended, that quantity is closed. */
    void cover(SyntheticOrder entry, long lots) {
        final Shard shard = entry.shard();
        boolean isCovered = false;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.parentId() != entry.orderId() || Claims.isLeaving(order)) {
                continue;
            }
            isCovered = true;
            worker.resize(order, order.isHeld() ? lots : order.wantedLots() + lots);
            if (order.isHeld()) {
                OrderEdits.setRole(order, Roles.ofExit(order.terms()));
                order.purpose().setHasPosition(true);
                worker.release(order);
            }
        }
        if (!isCovered && entry.reason() != RejectReason.TRADE_ENDED) { // TradeEnds closes the fills of its entries

            final SyntheticOrder close = exits.close(shard, entry.strategyId(), entry.ownerId(), lots, false);
            close.link(entry.listKind(), SyntheticOrder.NONE, entry.orderId(), SyntheticOrder.NONE);
            cancelEntryOf(close);
        }
    }

    /** Takes a quantity from an exit and its partner, because another order has closed it. */
    void shrink(SyntheticOrder exit, long lots) {
        final SyntheticOrder partner = open(exit.partnerId());
        worker.resize(exit, exit.wantedLots() - lots);
        if (partner != null) {
            worker.resize(partner, partner.wantedLots() - lots);
        }
        if (Claims.isLeaving(exit)) {
            cancelEntryOf(exit);
        }
    }

    /** A tick strategy has left a part of its position on a signal, so its oldest brackets end, first those without a stop. */
    void shrinkBrackets(Shard shard, int ownerId, Side side, long closedLots) {
        long excessLots = -Holdings.lots(shard, ownerId, side);
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            excessLots += leadsBracket(order, ownerId, side) ? Claims.leavesLots(order) : 0;
        }
        final long restLots = shrinkOldest(shard, ownerId, side, Math.min(excessLots, closedLots), false);
        shrinkOldest(shard, ownerId, side, restLots, true);
    }

    /** Returns the quantity that is left. */
    private long shrinkOldest(Shard shard, int ownerId, Side side, long excessLots, boolean haveStops) {
        long restLots = excessLots;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (restLots > 0 && order.isStop() == haveStops && leadsBracket(order, ownerId, side)) {
                final long lots = Math.min(restLots, Claims.leavesLots(order));
                restLots -= lots;
                shrink(order, lots);
            }
        }
        return restLots;
    }

    /** Selects one exit of each bracket. */
    private boolean leadsBracket(SyntheticOrder order, int ownerId, Side side) {
        return order.listKind() == ListKind.BRACKET
                && order.role().isExit()
                && Claims.isOf(order, ownerId, side)
                && !order.isHeld()
                && !Claims.isLeaving(order)
                && (order.isStop() || open(order.partnerId()) == null);
    }

    void onEnd(SyntheticOrder order) {
        if (order.isEntry()) {
            onEntryEnd(order);
            return;
        }
        final SyntheticOrder partner = open(order.partnerId());
        if (partner != null && partner.isReady() && !partner.role().isExit()) {
            worker.checkAndStart(partner);
        }
        final SyntheticOrder entry = order.parentId() == SyntheticOrder.NONE ? null : orders.find(order.parentId());
        if (order.filledLots() > 0) {
            cancelEntryOf(order);
        } else if (entry != null && partner == null && order.reason() == RejectReason.NONE) {
            unprotect(entry); // its last exit was cancelled on request
        }
    }

    private static void unprotect(SyntheticOrder entry) {
        if (entry.role() == OrderRole.PROTECTED_ENTRY) {
            OrderEdits.setRole(entry, OrderRole.ENTRY);
        }
    }

    /** Exits that are still held have nothing to protect. The second order of any other OTO is placed for the filled quantity. */
    private void onEntryEnd(SyntheticOrder entry) {
        final SyntheticOrder child = open(entry.childId());
        final Shard shard = child == null ? entry.shard() : child.shard();
        final boolean protects = entry.listKind() == ListKind.BRACKET || entry.role() == OrderRole.PROTECTED_ENTRY;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.parentId() != entry.orderId() || !order.isHeld()) {
                continue;
            }
            if (entry.filledLots() == 0 || (protects && order.role().isExit())) {
                worker.cancel(order, RejectReason.LIST_ENDED);
            } else {
                unprotect(entry);
                OrderEdits.setQuantityLots(order, Math.min(order.quantityLots(), entry.filledLots()));
                worker.release(order);
            }
        }
    }
}
