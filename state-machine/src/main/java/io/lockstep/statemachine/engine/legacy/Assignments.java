package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.ShardOwners;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import org.jspecify.annotations.Nullable;

/** Applies an operator's decision on an unowned position. Nothing is traded, and the ledger does not change. */
final class Assignments {
    private final SyntheticOrders orders;
    private final OrderDesk desk;
    private final SharedTrades shared;
    private final LegacyTrades trades;
    private final Outputs out;

    Assignments(SyntheticOrders orders, OrderDesk desk, SharedTrades shared, LegacyTrades trades, Outputs out) {
        this.orders = orders;
        this.desk = desk;
        this.out = out;
        this.shared = shared;
        this.trades = trades;
    }

    /**
     * Owners are portfolio strategies, or {@link SyntheticOrder#NO_STRATEGY} for the shared part.
     *
     * @param lots 0 moves the whole part, and confirms all owners of the shard
     * @param stopTicks the receiving strategy's new stop-loss; 0 selects the nearer of its own stop and the moved quantity's
     */
    RejectReason assign(Shard shard, int fromId, int toId, long lots, long stopTicks) {
        final ShardOwners owners = shard.owners();
        final PortfolioLeg from = owners.find(fromId);
        final PortfolioLeg to = owners.find(toId);
        if ((from == null && fromId != SyntheticOrder.NO_STRATEGY)
                || (to == null && toId != SyntheticOrder.NO_STRATEGY)) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final long unitsPerLot = shard.instrument().unitsPerLot();
        final long held =
                from == null ? owners.sharedUnits(shard) : from.position().units();
        final boolean moves = fromId != toId && held != 0;
        final Side closing = held > 0 ? Side.SELL : Side.BUY;
        if (!owners.unowned().exists() || (moves && shard.exposure().workingLots(closing) > 0)) {
            return RejectReason.WRONG_STATE;
        } else if (lots < 0 || lots > Math.abs(held) / unitsPerLot || stopTicks < 0 || (stopTicks > 0 && to == null)) {
            return RejectReason.INVALID_VALUE;
        } else if (moves && !orders.hasRoom(1)) {
            return RejectReason.CAPACITY;
        }
        if (moves) {
            final long units = lots == 0 ? held : Long.signum(held) * lots * unitsPerLot;
            final long movedLots = OrderSizes.toStep(shard, Math.abs(units) / unitsPerLot);
            final SyntheticOrder own = from == null && units != held ? recoveredStopOf(shard, movedLots) : null;
            final long ticks = own == null
                    ? OwnerStops.nearestStopTicks(orders, shard, fromId)
                    : own.terms().triggerTicks();
            move(shard, from, to, units);
            protect(shard, to, closing, movedLots, ticks);
            if (own != null && !own.isEnded()) {
                desk.cancel(own);
            }
        }
        if (to != null && stopTicks > 0) {
            to.requestExit(ExitKind.STOP_LOSS, stopTicks);
        }
        if (lots == 0) {
            owners.unowned().clear();
        } else {
            owners.unowned().clearIfClosed(shard);
        }
        out.positionChanged(shard);
        return RejectReason.NONE;
    }

    /** The recovered stop for exactly this quantity: an exit whose entry is lost. Null if there is none. */
    private @Nullable SyntheticOrder recoveredStopOf(Shard shard, long lots) {
        SyntheticOrder found = null;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard() == shard
                    && !shard.owners().isExit(order)
                    && OwnerStops.isStop(order)
                    && order.isArmed()
                    && order.leavesLots() == lots
                    && order.parentId() != SyntheticOrder.NONE
                    && order.parentId() >= orders.firstSafeId()
                    && orders.find(order.parentId()) == null) {
                found = order;
            }
        }
        return found;
    }

    private void protect(Shard shard, @Nullable PortfolioLeg to, Side side, long movedLots, long ticks) {
        final long lots = Math.min(movedLots, -side.sign() * OwnerStops.lotsOf(shard, SyntheticOrder.NO_STRATEGY));
        if (to != null) {
            to.tightenStop(side, ticks);
        } else if (ticks > 0 && lots > 0) {
            final long step = shard.instrument().priceStepTicks();
            shared.addStop(
                    shard,
                    side,
                    lots,
                    Math.max(1, side == Side.SELL ? Math.ceilDiv(ticks, step) : ticks / step) * step);
        }
    }

    /** At the entry price, so that the unrealised PnL moves too. Recovered fills bring their fees. */
    private void move(Shard shard, @Nullable PortfolioLeg from, @Nullable PortfolioLeg to, long units) {
        final long sharedBefore = shard.owners().sharedLots(shard);
        long priceTicks = shard.owners().unowned().priceTicks();
        if (from != null) {
            final OwnPosition position = from.position();
            priceTicks =
                    Math.max(1, shard.instrument().ticksOf(Math.abs(position.costUnits()), Math.abs(position.units())));
            from.book(priceTicks, -units, 0);
        }
        if (to != null) {
            to.book(priceTicks, units, from == null ? shard.owners().unowned().take(Math.abs(units)) : 0);
        }
        shard.lostStops().onTrade(shard);
        final long sharedChange = shard.owners().sharedLots(shard) - sharedBefore;
        if (sharedChange != 0) { // for manual exits, this is a trade of their position
            trades.endExits(shard, shard.position().lots() - sharedChange, sharedBefore);
        }
    }
}
