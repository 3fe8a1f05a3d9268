package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.time.EngineClock;

/** Rule 2: moves the first leg to its target, one slice at a time. A slice rests as a maker first, and then takes what is left. */
final class Slicer {
    private final EngineClock clock;
    private final HedgeOrders orders;
    private final HedgePolicies policies;

    Slicer(EngineClock clock, HedgeOrders orders, HedgePolicies policies) {
        this.policies = policies;
        this.clock = clock;
        this.orders = orders;
    }

    /** Whether a hedge that is failing, or has failed, forbids further trades of the first leg. */
    static boolean awaitsHedge(HedgedPosition position, long nowNs) {
        final boolean isCoolingDown =
                position.failedNs != 0 && nowNs - position.failedNs < position.get(HedgeSetting.COOLDOWN_NS);
        return position.mustReduce
                || (position.isPaused() && !takesAtMarket(position))
                || (isCoolingDown && !(position.isUrgent() && position.isNearLiquidation))
                || (position.isImbalanced()
                        && (position.second().failures > 0
                                || position.imbalanceAgeNs() > position.get(HedgeSetting.GIVE_UP_NS)
                                || Balancer.uncoveredUnits(position) > position.toleratedUnits()));
    }

    private static boolean takesAtMarket(HedgedPosition position) {
        return position.isUrgent() || position.isNearLiquidation;
    }

    /** @param isActive whether the owner's target applies */
    void work(HedgedPosition position, boolean isActive) {
        final HedgeLeg first = position.first();
        final long leftUnits = leftUnits(position);
        final Side side = leftUnits > 0 ? Side.BUY : Side.SELL;
        final boolean grows = first.isFlat() || side.sign() * first.units() > 0;
        final boolean mayMove = leftUnits != 0
                && (position.isLeaving() || (isActive && !position.hedgesFills))
                && !awaitsHedge(position, clock.nowNs())
                && !(grows && (position.holdsSize || clock.nowNs() < position.growAtNs));
        for (SyntheticOrder order = first.firstOrder(); order != null; order = first.nextOrder(order)) {
            if (order.hedgeRole() == HedgeRole.SLICE
                    && !order.terms().isImmediate()
                    && order.goal() != SyntheticOrder.Goal.CANCEL) {
                reviewResting(position, order, mayMove);
            }
        }
        final HedgeRules rules = policies.current();
        if (mayMove
                && !rules.awaitsOrders(first)
                && !rules.awaitsOrders(position.second())
                && !(grows && rules.awaitsCancelledEntry(first, side))
                && !position.isImbalanced()
                && clock.nowNs() >= first.retryAtNs) {
            send(position, side, Math.abs(leftUnits), grows);
        } else if (isActive && leftUnits == 0 && wantedUnits(position) != 0 && first.isFlat()) {
            orders.passes(
                    position,
                    first.minUnits() == position.minUnits() ? first : position.second(),
                    RejectReason.QUANTITY_BELOW_MINIMUM);
        }
    }

    private static long wantedUnits(HedgedPosition position) {
        return position.phase.closes() ? 0 : position.targetUnits;
    }

    /** The remaining quantity; 0 if it is below a leg's minimum order. The other side is reached through a flat position. */
    private long leftUnits(HedgedPosition position) {
        final HedgeLeg first = position.first();
        final long heldUnits = first.units();
        if (!first.isFlat() && Long.signum(heldUnits) != Long.signum(wantedUnits(position))) {
            return -heldUnits;
        }
        final long units = wantedUnits(position) - heldUnits;
        final boolean isResting = position.sliceNs != 0 && policies.current().awaitsOrders(first);
        return units != 0 && (isResting || Math.abs(units) >= position.minUnits()) ? units : 0;
    }

    private void send(HedgedPosition position, Side side, long leftUnits, boolean grows) {
        final HedgeLeg first = position.first();
        final long minUnits = position.minUnits();
        final long restUnits =
                position.sliceNs == 0 ? 0 : Math.min(leftUnits, side.sign() * (position.goalUnits - first.units()));
        final boolean isNew = restUnits < Math.min(minUnits, leftUnits);
        if (isNew
                && position.sliceNs != 0
                && !position.isUrgent()
                && clock.nowNs() - position.sliceNs < position.get(HedgeSetting.SLICE_INTERVAL_NS)) {
            return;
        }
        final long units = isNew ? nextSlice(position, leftUnits, minUnits) : restUnits;
        // An increase is not split at the maximum order, which would defeat that limit.
        final long lots = grows ? first.lotsOf(units) : HedgeOrders.partLots(first, side, first.lotsOf(units));
        final boolean rests = mayRest(position, isNew ? clock.nowNs() : position.sliceNs)
                && first.unitsOf(lots) >= first.minUnits()
                && !HedgeOrders.mustDisplace(position, first, side, lots);
        final HedgeRules rules = policies.current();
        if (!orders.passes(position, first, rules.checkSlice(position, side, lots, rests))
                || !orders.canHedge(rules, position, side, first.unitsOf(lots), lots)) {
            return;
        }
        if (position.isPaused() && leadWithSecond(position, side.opposite(), first.unitsOf(lots))) {
            return;
        }
        if (isNew) {
            position.goalUnits = first.units() + side.sign() * units;
            position.sliceNs = clock.nowNs();
        }
        rules.onSlice(position, side);
        if (rests) {
            position.pricedNs = clock.nowNs();
            orders.rest(position, side, lots);
        } else {
            orders.take(position, first, HedgeRole.SLICE, side, lots, takesAtMarket(position));
        }
    }

    /** Rule 3: a paused position closes the leg that has been failing first, so that another failure costs nothing. Returns whether that leg has a part. */
    private boolean leadWithSecond(HedgedPosition position, Side side, long units) {
        final HedgeLeg second = position.second();
        final long lots = second.nearestLots(side, units, true);
        if (lots > 0 && clock.nowNs() >= second.retryAtNs) {
            position.mustReduce = orders.take(
                    position, second, HedgeRole.SLICE, side, HedgeOrders.partLots(second, side, lots), true);
        }
        return lots > 0;
    }

    /** An equal part in the larger step. It leaves no rest that is too small for a leg. */
    private static long nextSlice(HedgedPosition position, long leftUnits, long minUnits) {
        position.sliceUnits = Math.max(position.sliceUnits, Math.ceilDiv(leftUnits, position.get(HedgeSetting.SLICES)));
        final long stepUnits =
                Math.max(position.first().stepUnits(), position.second().stepUnits());
        final long units = Math.ceilDiv(Math.max(position.sliceUnits, minUnits), stepUnits) * stepUnits;
        return leftUnits - units < minUnits ? leftUnits : units;
    }

    private boolean mayRest(HedgedPosition position, long sliceNs) {
        return sliceNs != 0
                && clock.nowNs() - sliceNs < position.get(HedgeSetting.MAKER_FOR_NS)
                && !takesAtMarket(position);
    }

    private void reviewResting(HedgedPosition position, SyntheticOrder order, boolean mayMove) {
        final HedgeLeg first = position.first();
        final long ticks = first.touchTicks(order.side().opposite());
        if (!mayMove || !mayRest(position, position.sliceNs) || first.shard().inDoubt() > 0) {
            orders.cancel(order, RejectReason.NONE);
        } else if (!orders.canHedge(policies.current(), position, order.side(), first.unitsOf(order.leavesLots()), 0)) {
            orders.cancel(order, RejectReason.HEDGE_BLOCKED);
        } else if (order.state().isOnBook()
                && order.goal() == SyntheticOrder.Goal.FILL
                && order.priceTicks() != ticks
                && clock.nowNs() - position.pricedNs >= position.get(HedgeSetting.REPRICE_NS)) {
            position.pricedNs = clock.nowNs();
            orders.reprice(order, ticks);
        }
    }
}
