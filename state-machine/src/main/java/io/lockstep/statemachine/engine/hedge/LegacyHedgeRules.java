package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.time.EngineClock;

/** The rules of behaviour level 10, which old logs need. They store no phase, and infer from the open orders whether a leg is being closed. */
final class LegacyHedgeRules implements HedgeRules {
    private final EngineClock clock;
    private final HedgeOrders orders;

    LegacyHedgeRules(EngineClock clock, HedgeOrders orders) {
        this.clock = clock;
        this.orders = orders;
    }

    @Override
    public void observe(HedgedPosition position, boolean hasLostLeg) {
        final boolean isReduced =
                hasLostLeg || isReduced(position, position.first()) || isReduced(position, position.second());
        if (isReduced || position.mustReduce) {
            position.follow();
            position.mustReduce = isReduced || !position.isIdle() || Balancer.hasToReduce(position);
        }
        if (position.isLeaving && position.isFlat() && orders.areLegsKnown(position)) {
            position.isLeaving = false;
            position.wakeOwner();
        } else if (position.isNearLiquidation && !position.isFlat()) {
            if (!position.isLeaving && position.failedNs != 0) {
                // The liquidation would not wait for the cooldown of an earlier failure.
                position.failedNs = Math.min(position.failedNs, clock.nowNs() - position.get(HedgeSetting.COOLDOWN_NS));
            }
            onExit(position);
            position.coolDown();
        }
    }

    private static boolean isReduced(HedgedPosition position, HedgeLeg leg) {
        return Balancer.isReduced(position, leg) || isBeingClosed(leg);
    }

    /** Whether a stop, a command or a loss limit is closing the leg. */
    private static boolean isBeingClosed(HedgeLeg leg) {
        final PortfolioLeg owner = leg.portfolioLeg();
        boolean isClosing = owner != null
                && (owner.target().isClosingOut() || owner.target().isManual());
        for (SyntheticOrder order = leg.firstOrder(); order != null; order = leg.nextOrder(order)) {
            isClosing |= isDueExit(order);
        }
        return isClosing && !leg.isFlat();
    }

    private static boolean isDueExit(SyntheticOrder order) {
        return order.role().isExit()
                && order.hedgeRole() == HedgeRole.NONE
                && order.isTriggered()
                && order.terms().type() != OrderType.LIMIT;
    }

    @Override
    public void onExit(HedgedPosition position) {
        if (!position.isLeaving) {
            position.isLeaving = true;
            position.retarget(0);
        }
    }

    @Override
    public void onStart(HedgedPosition position) {
        position.isLeaving = false;
    }

    @Override
    public boolean awaitsOrders(HedgeLeg leg) {
        return !leg.isIdle();
    }

    @Override
    public boolean closesLeg(HedgeLeg leg, OrderTerms terms) {
        return isBeingClosed(leg);
    }

    @Override
    public RejectReason checkSlice(HedgedPosition position, Side side, long lots, boolean rests) {
        return orders.checkSlice(position, position.first(), HedgeRole.SLICE, side, lots);
    }

    @Override
    public RejectReason checkHedge(HedgedPosition position, Side side, long lots, long newLots) {
        return orders.checkSlice(position, position.second(), HedgeRole.SLICE, side, lots);
    }

    @Override
    public RejectReason checkOwnEntry(HedgedPosition position, Side side, long moreLots) {
        return RejectReason.NONE;
    }

    /** Stores what these rules have inferred as the position's phase. */
    void handOver(HedgedPosition position) {
        position.beginPhases();
        if (position.isLeaving) {
            position.isLeaving = false;
            position.end(Phase.Urgency.EXIT);
        }
        handOver(position, position.first());
        handOver(position, position.second());
        position.wakeOwner();
        position.markChanged();
    }

    private static void handOver(HedgedPosition position, HedgeLeg leg) {
        final PortfolioLeg owner = leg.portfolioLeg();
        long lots = 0;
        for (SyntheticOrder order = leg.firstOrder(); order != null; order = leg.nextOrder(order)) {
            lots += isDueExit(order) && order.terms().type().isAtMarket() ? order.leavesLots() : 0;
        }
        final boolean isClosing = lots >= Math.abs(leg.lotsOf(leg.units()))
                || (owner != null && owner.target().isClosingOut());
        if (isClosing && !leg.isFlat()) {
            position.endAt(leg.shard());
        }
    }
}
