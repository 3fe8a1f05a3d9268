package io.lockstep.statemachine.engine.protection;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.ShardOwners;
import io.lockstep.statemachine.engine.risk.RiskScopes;

/** Relates stop orders to their owners' positions. */
public final class OwnerStops {
    private OwnerStops() {}

    /** Whether an order is a stop-loss or trailing stop of its owner's position. */
    public static boolean isStop(SyntheticOrder order) {
        return order.isStop() && isActive(order) && order.side().sign() * lotsOf(order.shard(), ownerOf(order)) < 0;
    }

    static boolean isActive(SyntheticOrder order) {
        return !order.isHeld() && !order.awaitsActivation() && order.goal() != SyntheticOrder.Goal.CANCEL;
    }

    /** Whether a stop on this side triggers before another one. A price of 0 stands for no stop. */
    public static boolean isNearer(Side side, long ticks, long otherTicks) {
        return ticks > 0 && (otherTicks == 0 || side.sign() * (ticks - otherTicks) < 0);
    }

    /** The price of an owner's first stop, even if a kill has suspended it; 0 if there is none. */
    public static long nearestStopTicks(SyntheticOrders orders, Shard shard, int ownerId) {
        final PortfolioLeg leg = shard.owners().find(ownerId);
        long nearest = leg != null && leg.reliesOnStop() ? leg.exits().level(ExitKind.STOP_LOSS) : 0;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard() == shard
                    && ownerOf(order) == ownerId
                    && isStop(order)
                    && isNearer(order.side(), order.terms().triggerTicks(), nearest)) {
                nearest = order.terms().triggerTicks();
            }
        }
        return nearest;
    }

    /** Whether an owner is flat, and other owners use all the backstops that the shard permits. */
    public static boolean areBackstopsTaken(RiskScopes scopes, Shard shard, int ownerId) {
        long free = scopes.backstopOwners(shard, ownerId);
        if (free == Long.MAX_VALUE || lotsOf(shard, ownerId) != 0) {
            return false;
        }
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            free -= owner.id() != ownerId && usesStop(shard, owner) && scopes.backstopPpm(shard, owner.id()) > 0
                    ? 1
                    : 0;
        }
        return free <= 0;
    }

    /** Includes the stop of an entry that has not filled yet. */
    private static boolean usesStop(Shard shard, Owner owner) {
        final PortfolioLeg leg = owner.leg();
        final boolean hasLevel = leg != null && leg.exits().hasStop();
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.ownerId() == owner.id()
                    && (hasLevel || order.isStop() || order.role() == OrderRole.PROTECTED_ENTRY)) {
                return true;
            }
        }
        return false;
    }

    public static int ownerOf(SyntheticOrder order) {
        final ShardOwners owners = order.shard().owners();
        final boolean isOwn =
                owners.areSeparate() ? order.ownerId() != Owner.ANY : owners.find(order.strategyId()) != null;
        return isOwn ? order.ownerId() : Owner.OPERATOR;
    }

    /** Rounded toward zero to the quantity step. */
    public static long lotsOf(Shard shard, int ownerId) {
        final long step = ownerId == Owner.OPERATOR && !shard.owners().areSeparate()
                ? shard.instrument().quantityStepLots()
                : OrderSizes.stepLots(shard);
        return shard.owners().units(ownerId) / shard.instrument().unitsPerLot() / step * step;
    }
}
