package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.OwnerStops;

/** What open orders are about to take from positions, or add to them. */
final class Claims {
    private Claims() {}

    /** Whether an order stays at the venue until it is cancelled. Any other ends within a round trip. */
    static boolean rests(SyntheticOrder order) {
        return !order.terms().isImmediate()
                || (order.terms().algorithm() == Algorithm.TWAP && !order.role().isExit());
    }

    static boolean isLeaving(SyntheticOrder order) {
        return order.goal() == SyntheticOrder.Goal.CANCEL;
    }

    private static boolean isNeverSent(SyntheticOrder order) {
        return isLeaving(order) && order.attempt().isDeferred();
    }

    /** The unfilled quantity after any pending amendment. */
    static long leavesLots(SyntheticOrder order) {
        return Math.max(0, order.wantedLots() - order.filledLots());
    }

    /** An operator's plain order counts for the operator, and every order for {@link Owner#ANY}. */
    static boolean isOf(SyntheticOrder order, int ownerId, Side side) {
        return order.side() == side
                && (ownerId == Owner.ANY || OwnerStops.ownerOf(order) == ownerId)
                && !Holdings.sellsWallet(order);
    }

    static long restingLots(Shard shard, int ownerId, Side side) {
        return reservedLots(shard, ownerId, side, true);
    }

    private static long reservedLots(Shard shard, int ownerId, Side side, boolean areResting) {
        long lots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {

            lots += rests(order) == areResting && !isNeverSent(order) && isOf(order, ownerId, side)
                    ? order.reservedLots()
                    : 0;
        }
        return lots;
    }

    /** The owner's immediate orders, and what an operator's will take from it under rule 2. */
    static long inFlightLots(Shard shard, int ownerId, Side side) {
        if (shard.exposure().workingLots(side) == 0) {
            return 0;
        } else if (ownerId == Owner.ANY) {
            return reservedLots(shard, ownerId, side, false);
        }
        return ownInFlightLots(shard, ownerId, side)
                + takenLots(shard, ownerId, side, ownInFlightLots(shard, Owner.ANY, side));
    }

    static long ownInFlightLots(Shard shard, int ownerId, Side side) {
        long lots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            lots += order.ownerId() == ownerId && isOf(order, ownerId, side) && !rests(order) && !isNeverSent(order)
                    ? order.reservedLots()
                    : 0;
        }
        return lots;
    }

    /** An owner's share in a reduction of the whole shard. */
    static long takenLots(Shard shard, int ownerId, Side side, long lots) {
        long restLots = lots;
        for (Owner owner = shard.owners().operator(); owner != null && restLots > 0; owner = owner.next()) {
            final long part = Math.clamp(
                    Holdings.exactLots(shard, owner.id(), side) - ownInFlightLots(shard, owner.id(), side),
                    0,
                    restLots);
            if (owner.id() == ownerId) {
                return part;
            }
            restLots -= part;
        }
        return 0;
    }

    /** The part of a position that no order is closing. */
    static long freeLots(Shard shard, int ownerId, Side side) {
        final long heldLots = Holdings.exactLots(shard, ownerId, side);
        return heldLots == 0 || shard.exposure().workingLots(side) == 0
                ? heldLots
                : heldLots - inFlightLots(shard, ownerId, side) - restingLots(shard, ownerId, side);
    }

    /** The open entry quantity for the owner's position that a side closes. An entry with a pending leverage request has no reservation. */
    static long enteringLots(Shard shard, int ownerId, Side side) {
        final boolean countsWaiting =
                shard.leverageRequest().isPending() && shard.owners().countWaitingEntries();
        if (shard.exposure().workingLots(side.opposite()) == 0 && !countsWaiting) {
            return 0;
        }
        long lots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (isOf(order, ownerId, side.opposite()) && !order.role().reduces()) {
                lots += countsWaiting && order.isReady() ? order.leavesLots() : order.reservedLots();
            }
        }
        return lots;
    }

    static boolean awaitsEntry(SyntheticOrder exit) {
        return enteringLots(exit.shard(), exit.ownerId(), exit.side()) > 0;
    }

    /** Whether an operator's orders in flight close the net position, which makes every owner flat. */
    static boolean isShardClosing(Shard shard) {
        final Side side = Holdings.closingSide(shard, Owner.ANY);
        return shard.exposure().workingLots(side) > 0
                && ownInFlightLots(shard, Owner.ANY, side) >= Math.max(1, Holdings.lots(shard, Owner.ANY, side));
    }

    /** Whether another owner holds a position, or has an entry at the venue that may give it one on the same side. */
    static boolean isShared(SyntheticOrder exit) {
        final Shard shard = exit.shard();
        return Holdings.holders(shard) > 1
                || enteringLots(shard, Owner.ANY, exit.side()) > enteringLots(shard, exit.ownerId(), exit.side());
    }

    /** The most that a new reduce-only attempt can close, because a venue counts the other reduce-only orders against it. */
    static long reduceOnlyLots(SyntheticOrder of) {
        final Shard shard = of.shard();
        if (Holdings.grossLots(shard, of.side().opposite()) == 0) {
            return Long.MAX_VALUE; // no owner offsets the position
        }
        long lots = -of.side().sign() * shard.position().lots();
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order != of && order.side() == of.side() && order.attempt().isReduceOnly()) {
                lots -= order.attempt().liveLots();
            }
        }
        return lots;
    }
}
