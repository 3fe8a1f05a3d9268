package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;

/**
 * Rule 2: admits a slice together with its hedge, because no limit on exposure stops that hedge later. For the duration of a check it
 * reserves the slice, and the hedges that the open orders of other positions will need.
 */
final class SliceAdmission {
    private final EngineState state;
    private final SyntheticOrders open;
    private final Hedges hedges;
    private final HedgeOrders orders;

    SliceAdmission(ExitParts parts, HedgeOrders orders) {
        state = parts.state();
        open = state.orders();
        hedges = parts.strategies().hedges();
        this.orders = orders;
    }

    RejectReason checkSlice(HedgedPosition position, Side side, long lots, boolean rests) {
        final HedgeLeg first = position.first();
        if (lots <= first.freeLots(side)) {
            return orders.checkSlice(position, first, HedgeRole.SLICE, side, lots);
        } else if (LegPrices.areFarApart(state, position)) {
            return RejectReason.DIFFERENT_ASSETS;
        }
        reserveOtherHedges(position, 1);
        final RejectReason reason = orders.checkSlice(position, first, HedgeRole.SLICE, side, lots);
        reserveOtherHedges(position, -1);
        return reason == RejectReason.NONE && !rests && meetsManualOrder(first, side)
                ? RejectReason.SELF_TRADE
                : reason;
    }

    /** An open slice has used up a part of the limits on order rates and open orders, so only a new one is checked against them. */
    RejectReason checkHedge(HedgedPosition position, Side side, long lots, long newLots) {
        final HedgeLeg second = position.second();
        final HedgeRole role = newLots > 0 ? HedgeRole.SLICE : HedgeRole.PLANNED_HEDGE;
        if (lots <= second.freeLots(side)) {
            return orders.checkSlice(position, second, role, side, lots);
        } else if (position.first().freeLots(side.opposite()) < Math.max(1, newLots)
                && LegPrices.areFarApart(state, position)) {
            return RejectReason.DIFFERENT_ASSETS;
        }
        reserveOtherHedges(position, 1);
        reserve(position.first(), side.opposite(), newLots);
        final RejectReason reason = orders.checkSlice(position, second, role, side, lots);
        reserve(position.first(), side.opposite(), -newLots);
        reserveOtherHedges(position, -1);
        return reason;
    }

    /** @param sign 1 reserves, and -1 releases */
    private void reserveOtherHedges(HedgedPosition except, int sign) {
        for (HedgedPosition position = hedges.first(); position != null; position = position.next) {
            if (position != except) {
                reserveHedge(position, Side.BUY, sign);
                reserveHedge(position, Side.SELL, sign);
            }
        }
    }

    private static void reserveHedge(HedgedPosition position, Side side, int sign) {
        final HedgeLeg first = position.first();
        final HedgeLeg second = position.second();
        final long workingLots = first.shard().owners().workingLots(position.ownerId(), side.opposite());
        final long lots = workingLots == 0 ? 0 : second.lotsOf(first.unitsOf(workingLots));
        if (lots > 0 && lots > second.freeLots(side)) {
            reserve(second, side, sign * lots);
        }
    }

    private static void reserve(HedgeLeg leg, Side side, long lots) {
        final Shard shard = leg.shard();
        shard.exposure().change(side, lots);
        shard.owners().get(leg.ownerId()).changeWorkingLots(side, lots);
        if (side == Side.BUY && shard.instrument().kind().isSpot()) {
            shard.exposure().changeMarketPurchases(lots);
        }
    }

    /** A strategy replaces a quote that a slice has displaced, but an operator's order would be lost. */
    private boolean meetsManualOrder(HedgeLeg leg, Side side) {
        final Book book = leg.shard().book();
        final long touchTicks = leg.touchTicks(side);
        final long ownTicks = book.ownQuotes().bestTicks(side.opposite());
        if (ownTicks <= 0 || side.sign() * (touchTicks - ownTicks) < 0) {
            return false;
        }
        for (SyntheticOrder order = open.firstOpen(); order != null; order = open.after(order)) {
            if (order.strategyId() == SyntheticOrder.NO_STRATEGY
                    && order.shard().book() == book
                    && order.side() != side
                    && !order.role().isExit()
                    && !order.terms().isImmediate()
                    && order.attempt().liveLots() > 0
                    && side.sign() * (touchTicks - order.attempt().priceTicks()) >= 0) {
                return true;
            }
        }
        return false;
    }
}
