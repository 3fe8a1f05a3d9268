package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.BackstopPlan;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.ShardOwners;
import io.lockstep.statemachine.engine.portfolio.UnownedPosition;
import io.lockstep.statemachine.engine.protection.LostStops;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.protection.Protection;
import org.jspecify.annotations.Nullable;

/** Moves a position and its stop to another owner. Nothing is traded, and the ledger does not change. */
final class Reassignment {
    private final EngineState state;
    private final OrderDesk desk;
    private final NewExits exits;
    private final Transfers transfers = new Transfers();

    Reassignment(ExitParts parts, NewExits exits) {
        state = parts.state();
        desk = parts.desk();
        this.exits = exits;
    }

    /** See {@link ExitPolicy.Commands#assign}. */
    RejectReason assign(Shard shard, int fromId, int toId, long lots, long stopTicks) {
        if (!LostFills.isOwner(state, shard, fromId) || !LostFills.isOwner(state, shard, toId)) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final Side side = Holdings.closingSide(shard, fromId);
        final long heldUnits = shard.owners().units(fromId);
        final boolean moves = fromId != toId && heldUnits != 0;
        if (moves
                ? Claims.inFlightLots(shard, fromId, side) > 0
                : !shard.owners().unowned().exists() && Holdings.isFlat(shard, toId)) {
            return RejectReason.WRONG_STATE;
        } else if (lots < 0 || lots > Holdings.exactLots(shard, fromId, side) || stopTicks < 0) {
            return RejectReason.INVALID_VALUE;
        }
        final long units =
                lots == 0 ? heldUnits : -side.sign() * lots * shard.instrument().unitsPerLot();
        if (moves && !canHold(shard, toId, units)) {
            return RejectReason.INVALID_VALUE;
        }
        if (moves) {
            moveWithStop(shard, fromId, toId, units, stopTicks == 0);
        } else if (fromId == toId && Math.abs(shard.lostStops().signedTicks(toId)) == LostStops.UNKNOWN_TICKS) {
            shard.lostStops().forget(toId); // the operator confirms that it needs no stop
        }
        if (stopTicks > 0) {
            setStop(shard, toId, stopTicks);
        }
        if (lots == 0) {
            shard.owners().unowned().clear();
        }
        return RejectReason.NONE;
    }

    /** A portfolio cannot express a target for a short spot position, or for the other side of a shard in hedge mode. */
    private static boolean canHold(Shard shard, int ownerId, long moreUnits) {
        final long units = shard.owners().units(ownerId) + moreUnits;
        return shard.owners().find(ownerId) == null
                || Holdings.toStep(shard, Math.abs(units) / shard.instrument().unitsPerLot()) == 0
                || (shard.instrument().kind().isSpot()
                        ? units > 0
                        : shard.positionSide().permits(units));
    }

    private void setStop(Shard shard, int ownerId, long ticks) {
        final PortfolioLeg leg = shard.owners().find(ownerId);
        final Side side = Holdings.closingSide(shard, ownerId);
        if (leg == null) {
            exits.stop(shard, ownerId, side, Holdings.lots(shard, ownerId, side), ticks);
        } else {
            leg.setExit(ExitKind.STOP_LOSS, ticks);
        }
    }

    private void moveWithStop(Shard shard, int fromId, int toId, long units, boolean keepsStop) {
        final Side side = Holdings.closingSide(shard, fromId);
        final long lots =
                Holdings.toStep(shard, Math.abs(units) / shard.instrument().unitsPerLot());
        final SyntheticOrder own = stopOfPart(shard, fromId, side, lots);
        final long ticks = own == null
                ? OwnerStops.nearestStopTicks(state.orders(), shard, fromId)
                : own.terms().triggerTicks();
        final boolean hadStop = shard.lostStops().signedTicks(fromId) != 0 || hasStop(shard, fromId);
        final long remainderTicks = remainderTicks(shard, toId, side);
        move(shard, fromId, toId, units);
        if (ticks == 0 && hadStop) {
            shard.lostStops().put(toId, -side.sign() * LostStops.UNKNOWN_TICKS);
        }
        if (keepsStop) {
            exits.stop(
                    shard, toId, side, lots, OwnerStops.isNearer(side, remainderTicks, ticks) ? remainderTicks : ticks);
        }
        if (own != null) {
            desk.cancel(own);
        }
    }

    /** The stop of a portfolio's remainder that was too small to be closed; 0 without one. */
    private static long remainderTicks(Shard shard, int ownerId, Side side) {
        final PortfolioLeg leg = shard.owners().find(ownerId);
        return leg != null && leg.isExitFailing() && leg.side() == 0
                ? Math.max(0, -side.sign() * shard.lostStops().signedTicks(ownerId))
                : 0;
    }

    /** Includes a trailing stop that has no price yet, and a stop that has triggered. */
    private static boolean hasStop(Shard shard, int ownerId) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.ownerId() == ownerId && OwnerStops.isStop(order)) {
                return true;
            }
        }
        final PortfolioLeg leg = shard.owners().find(ownerId);
        return leg != null && leg.reliesOnStop();
    }

    /** The stop for exactly this part, if the other stops cover the rest. */
    private static @Nullable SyntheticOrder stopOfPart(Shard shard, int ownerId, Side side, long lots) {
        final long heldLots = Holdings.lots(shard, ownerId, side);
        SyntheticOrder found = null;
        long coveredLots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (BackstopPlan.isStopOf(order, ownerId, side) && order.isArmed()) {
                coveredLots += Protection.coveredLots(order);
                found = order.leavesLots() == lots && order.purpose().extraLots() == 0 ? order : found;
            }
        }
        return lots < heldLots && coveredLots >= heldLots ? found : null;
    }

    /** The suspense account goes first. Each part moves at its entry price, and recovered fills bring their fees. */
    private void move(Shard shard, int fromId, int toId, long units) {
        final ShardOwners owners = shard.owners();
        final Owner from = owners.get(fromId);
        final Owner to = owners.get(toId);
        final long suspenseUnits = fromId == Owner.OPERATOR ? -Owner.closingPart(-units, owners.suspenseUnits()) : 0;
        if (suspenseUnits != 0) {
            final UnownedPosition unowned = owners.unowned();
            to.book(
                    unowned.exists() ? unowned.priceTicks() : Transfers.valuationTicks(shard),
                    suspenseUnits,
                    unowned.take(Math.abs(suspenseUnits)));
        }
        if (units != suspenseUnits) {
            final long ticks = Transfers.averageTicks(
                    shard, from.position().costUnits(), from.position().units());
            Transfers.markIfReduced(shard, from, -units);
            from.book(ticks, suspenseUnits - units, 0);
            transfers.begin(units - suspenseUnits, ticks);
            transfers.give(shard, toId, units - suspenseUnits, 0);
        }
    }
}
