package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.Timers;

/** Rules 1, 3 and 5: decides which leg removes an imbalance. */
final class Balancer {
    /** A failed hedge counts towards the pause if the next one follows within this time. */
    private static final long FAILURE_MEMORY_NS = 3_600_000_000_000L;

    private final EngineClock clock;
    private final HedgeOrders orders;

    Balancer(EngineClock clock, HedgeOrders orders) {
        this.clock = clock;
        this.orders = orders;
    }

    /** Notes the beginning and end of an imbalance. */
    void observe(HedgedPosition position) {
        final long units = Math.abs(position.imbalanceUnits());
        final boolean isImbalanced = units > 0 && units > position.toleratedUnits();
        if (isImbalanced && !position.isImbalanced()) {
            // The age of a recovered imbalance is unknown, so it alerts at once, also after an early resume.
            final boolean isRecovered =
                    orders.awaitsComparison(position.first()) || orders.awaitsComparison(position.second());
            position.imbalanceNs = clock.nowNs() - (isRecovered ? position.deadlineNs() : 0);
            position.unseenNs = position.fillAgeNs;
            position.first().clearFailures();
            position.second().clearFailures();
        } else if (!isImbalanced && position.isImbalanced()) {
            position.unseenNs = Math.max(0, position.unseenNs - position.fillAgeNs);
            position.unhedgedNs = position.unhedgedNs();
            position.longestUnhedgedNs = position.longestUnhedgedNs();
            position.imbalanceNs = 0;
            position.unseenNs = 0;
        }
        position.fillAgeNs = 0;
        position.isAdopting &= isImbalanced;
    }

    /** A fee for another pair, which takes a few of the leg's coins, does not count. */
    static boolean isReduced(HedgedPosition position, HedgeLeg leg) {
        final long lostUnits = Long.signum(leg.knownUnits) * (leg.knownUnits - leg.units());
        return lostUnits > 0 && (position.isImbalanced() || lostUnits >= leg.minUnits());
    }

    /** Whether a leg has yet to follow a reduction of the other. */
    static boolean hasToReduce(HedgedPosition position) {
        return position.isImbalanced()
                || reducibleLots(position, position.first()) + reducibleLots(position, position.second()) > 0;
    }

    private static long reducibleLots(HedgedPosition position, HedgeLeg leg) {
        return leg.nearestLots(side(position), uncoveredUnits(position), true);
    }

    private static Side side(HedgedPosition position) {
        return position.imbalanceUnits() > 0 ? Side.SELL : Side.BUY;
    }

    /** The imbalance that no order in flight removes, if the owner does not tolerate it. */
    static long uncoveredUnits(HedgedPosition position) {
        final Side side = side(position);
        final HedgeLeg first = position.first();
        final long units = Math.abs(position.imbalanceUnits())
                - first.inFlightUnits(side)
                - position.second().inFlightUnits(side);
        return units > (first.isFlat() ? 0 : first.unitsOf(position.get(HedgeSetting.TOLERANCE_LOTS))) ? units : 0;
    }

    void balance(HedgedPosition position) {
        final HedgeLeg first = position.first();
        final HedgeLeg second = position.second();
        final boolean isLate =
                position.isImbalanced() && position.imbalanceAgeNs() >= position.get(HedgeSetting.GIVE_UP_NS);
        cancelFailedCloses(first);
        cancelFailedCloses(second);
        if (!position.isImbalanced() && second.isIdle()) {
            position.referenceTicks = 0;
        }
        final long units = uncoveredUnits(position);
        if (units == 0) {
            return;
        }
        final Side side = side(position);
        final boolean onlyReduces = position.mustReduce
                || (position.hasFollowed && units <= position.toleratedUnits())
                || Math.abs(first.units()) < first.minUnits();
        final long secondLots = second.nearestLots(side, units, onlyReduces);
        if (secondLots > 0 && position.referenceTicks == 0) {
            position.referenceTicks = second.touchTicks(side);
        }
        final boolean secondWorks = isPossible(position, second, side, secondLots);
        final boolean hasFailed = isLate && units > position.toleratedUnits() && (!secondWorks || second.failures > 1);
        // An urgent close would have to undo the rest of a hedge, and a slow hedge would delay that close.
        final boolean skipsHedge = position.isUrgent() && units > position.toleratedUnits();
        if (position.mustReduce || hasFailed || skipsHedge) {
            final long firstLots = first.nearestLots(side, units, position.mustReduce || !hasFailed);
            if (isPossible(position, first, side, firstLots) && send(position, first, side, firstLots)) {
                if (hasFailed) {
                    countFailure(position);
                }
                return;
            }
        }
        if (secondWorks) {
            send(position, second, side, secondLots);
        }
    }

    /** An order that had to displace resting ones has become a close, which would be retried without regard to the other leg. */
    private void cancelFailedCloses(HedgeLeg leg) {
        for (SyntheticOrder order = leg.firstOrder(); order != null; order = leg.nextOrder(order)) {
            if (order.hedgeRole() != HedgeRole.NONE && order.isReady() && order.sliceTimerId() != Timers.NONE) {
                orders.cancel(order, order.reason());
            }
        }
    }

    private boolean isPossible(HedgedPosition position, HedgeLeg leg, Side side, long lots) {
        return lots > 0
                && orders.passes(
                        position,
                        leg,
                        orders.check(position, leg, HedgeRole.HEDGE, side, HedgeOrders.partLots(leg, side, lots)));
    }

    private boolean send(HedgedPosition position, HedgeLeg leg, Side side, long lots) {
        final boolean isAtMarket = position.mustReduce
                || position.isUrgent()
                || position.imbalanceAgeNs() >= position.get(HedgeSetting.CHASE_NS);
        return clock.nowNs() >= leg.retryAtNs
                && orders.take(position, leg, HedgeRole.HEDGE, side, HedgeOrders.partLots(leg, side, lots), isAtMarket);
    }

    /** Once for each imbalance. The cooldown counts from the last order that restores the balance. */
    private void countFailure(HedgedPosition position) {
        if (!position.mustReduce && position.failedNs < position.imbalanceNs) {
            final boolean isRecent =
                    clock.nowNs() - position.failedNs - position.get(HedgeSetting.COOLDOWN_NS) <= FAILURE_MEMORY_NS;
            position.failures = isRecent || position.isPaused() ? position.failures + 1 : 1;
            position.failedNs = clock.nowNs();
            position.sliceNs = 0;
        } else if (!position.mustReduce && !position.isNearLiquidation) {
            position.failedNs = clock.nowNs();
        }
    }
}
