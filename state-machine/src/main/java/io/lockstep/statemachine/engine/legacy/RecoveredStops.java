package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.BackstopOrders;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.OwnerStops;

/** Adopts a backstop that the log has lost, and restores the stop that it followed. A nearer stop stays as it is. */
final class RecoveredStops {
    private static final int SHARED = SyntheticOrder.NO_STRATEGY;
    private static final int NO_OWNER = Integer.MAX_VALUE;

    private final SyntheticOrders orders;
    private final OrderDesk desk;
    private final OrderWorker worker;
    private final BackstopOrders backstops;
    private final OrderTerms terms = new OrderTerms();

    RecoveredStops(SyntheticOrders orders, OrderDesk desk, BackstopOrders backstops) {
        this.backstops = backstops;
        this.orders = orders;
        this.desk = desk;
        worker = desk.worker();
    }

    /** The gateway reports the shard's fills first. A backstop does not name its owner, so its quantity has to identify it. */
    void onUnknownOrder(Shard shard, ExecutionReport report) {
        final long ticks = report.priceTicks();
        final SyntheticOrder known = orders.find(report.orderId());
        final boolean isAdopted = known != null && known.isBackstop() && !known.isEnded() && known.shard() == shard;
        if (isAdopted
                || ticks <= 0
                || report.quantityLots() <= 0
                || report.orderId() <= 0
                || report.orderId() >= orders.firstSafeId()) {
            return;
        }
        final Side side = report.side();
        final long step = OrderSizes.stepLots(shard);
        final long lots = report.quantityLots();
        final long uncoveredLots =
                Math.max(0, heldLots(shard, SHARED, side) - sharedStopLots(shard, side, 0)) / step * step;
        final PortfolioLeg holder = shard.owners().find(holderOf(shard, side, lots, ticks));
        final boolean isShared = holder == null
                || Math.abs(holder.lots()) != lots
                || uncoveredLots == lots
                || (holder.reliesOnStop() && shard.owners().unowned().exists());
        final long sharedLots = isShared ? Math.min(uncoveredLots, lots) : 0;
        openStop(shard, side, sharedLots, stopTicks(shard, SHARED, side, ticks));
        final int holderId = lots > sharedLots ? holderOf(shard, side, lots - sharedLots, ticks) : SHARED;
        // A backstop that fits no single part has covered several.
        for (int id = 0; id < shard.owners().end(); id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            if (leg != null && (holderId == id || holderId == NO_OWNER)) {
                leg.tightenStop(side, stopTicks(shard, id, side, ticks));
            }
        }
        final boolean isOfPortfolio = holderId != SHARED && holderId != NO_OWNER;
        if (!isOfPortfolio && lots > sharedLots) {
            tightenSharedStops(shard, side, lots, stopTicks(shard, sharedOwner(shard, side), side, ticks));
        }
        if (orders.release(report.orderId())) {
            backstops.adopt(
                    shard, sharedLots > 0 ? SHARED : isOfPortfolio ? holderId : sharedOwner(shard, side), report);
        }
        desk.backstopAgenda().add(shard);
    }

    private long stopTicks(Shard shard, int ownerId, Side side, long triggerTicks) {
        return desk.backstopAgenda().stopTicks(shard, ownerId, side, triggerTicks);
    }

    /** A stop of the shared part can also be a tick strategy's. */
    private int sharedOwner(Shard shard, Side side) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (isSharedStop(shard, side, order)) {
                return order.strategyId();
            }
        }
        return SHARED;
    }

    private static boolean isSharedStop(Shard shard, Side side, SyntheticOrder order) {
        return order.shard() == shard
                && order.terms().side() == side
                && OwnerStops.isStop(order)
                && !shard.owners().isExit(order);
    }

    private static long heldLots(Shard shard, int ownerId, Side side) {
        return -side.sign() * OwnerStops.lotsOf(shard, ownerId);
    }

    /** The owner that fits a backstop best, and of several the one with the nearest stop. */
    private int holderOf(Shard shard, Side side, long lots, long triggerTicks) {
        int bestId = NO_OWNER;
        int bestFit = 0;
        long bestDistance = 0;
        for (int i = 0; i <= shard.owners().end(); i++) {
            final int id = i < shard.owners().end() ? i : SHARED;
            final long heldLots = heldLots(shard, id, side);
            if (heldLots < lots) {
                continue;
            }
            final long ownTicks = OwnerStops.nearestStopTicks(orders, shard, id);
            final int fit = heldLots > lots ? 1 : hasAdopted(shard, id) ? 2 : ownTicks > 0 ? 3 : 4;
            final long distance = Math.abs(ownTicks - stopTicks(shard, id, side, triggerTicks));
            if (fit > bestFit || (fit == bestFit && distance < bestDistance)) {
                bestId = id;
                bestFit = fit;
                bestDistance = distance;
            }
        }
        return bestId;
    }

    /** Whether an earlier report of the same comparison has given this owner a backstop. */
    private boolean hasAdopted(Shard shard, int ownerId) {
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = orders.after(backstop)) {
            if (OwnerStops.ownerOf(backstop) == ownerId && backstop.state() == OrderState.IN_DOUBT) {
                return true;
            }
        }
        return false;
    }

    /** The quantity of the shared part's stops at this price or nearer; 0 counts all of them. */
    private long sharedStopLots(Shard shard, Side side, long ticks) {
        long lots = 0;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (isSharedStop(shard, side, order) && (ticks == 0 || !isBeyond(order, ticks))) {
                lots += Math.min(order.leavesLots(), Long.MAX_VALUE - lots);
            }
        }
        return lots;
    }

    private static boolean isBeyond(SyntheticOrder stop, long ticks) {
        return stop.isArmed()
                && OwnerStops.isNearer(stop.terms().side(), ticks, stop.terms().triggerTicks());
    }

    /** Moves stop-market orders in place. Trailing and stop-limit orders get a stop in front of them. */
    private void tightenSharedStops(Shard shard, Side side, long backstopLots, long ticks) {
        final long lots = Math.min(backstopLots, heldLots(shard, SHARED, side));
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (isSharedStop(shard, side, order)
                    && order.terms().type() == OrderType.STOP_MARKET
                    && isBeyond(order, ticks)
                    && sharedStopLots(shard, side, ticks) < lots) {
                desk.amend(order, 0, 0, ticks);
            }
        }
        if (sharedStopLots(shard, side, ticks) < lots) {
            openStop(shard, side, lots, ticks);
        }
    }

    /** As the exit of a bracket whose entry is lost, it ends with the shared part, and never closes a portfolio's position. */
    private void openStop(Shard shard, Side side, long lots, long ticks) {
        if (lots == 0 || !orders.hasRoom(1)) {
            return;
        }
        terms.begin(side, lots)
                .type(OrderType.STOP_MARKET, 0)
                .trigger(TriggerBy.QUOTE, ticks, 0)
                .flags(false, true);
        final long entryId = orders.newOrderId();
        final SyntheticOrder stop = orders.add(orders.newOrderId());
        stop.begin(shard, SHARED, terms);
        stop.link(ListKind.BRACKET, SyntheticOrder.NONE, entryId, SyntheticOrder.NONE);
        worker.begin(stop, false);
    }
}
