package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.Phase.Urgency;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;

/** Today's rules: they move a trade through its {@link Phase}s. Open orders can delay the next step, but never select it. */
final class PhaseRules implements HedgeRules {
    private final EngineState state;
    private final OrderDesk desk;
    private final HedgeOrders orders;
    private final SliceAdmission admission;

    PhaseRules(ExitParts parts, HedgeOrders orders) {
        state = parts.state();
        desk = parts.desk();
        this.orders = orders;
        admission = new SliceAdmission(parts, orders);
    }

    private ExitPolicy.Commands exits() {
        return desk.policy().commands();
    }

    @Override
    public void observe(HedgedPosition position, boolean hasLostLeg) {
        follow(position, hasLostLeg && !position.isLeaving());
        if (position.isLeaving() && position.isFlat() && orders.areLegsKnown(position)) {
            finish(position);
        } else if (position.isNearLiquidation && !position.isFlat()) {
            position.end(Urgency.URGENT);
        } else if (hasClosableRest(position)) {
            position.end(Urgency.EXIT);
        }
        if (position.isUrgent()) {
            position.coolDown();
        }
        updateSide(position);
        final Phase phase = Phase.after(position);
        if (phase != position.phase) {
            position.phase = phase;
            reviewExits(position);
        }
    }

    /** Rule 5: after a reduction from outside, only reductions restore the balance. The loss of a whole leg ends the trade. */
    private void follow(HedgedPosition position, boolean hasLostLeg) {
        final boolean isFirstReduced = noteReduction(position, position.first());
        final boolean isSecondReduced = noteReduction(position, position.second());
        if (isFirstReduced || isSecondReduced || hasLostLeg || position.mustReduce) {
            position.follow();
            position.mustReduce = hasLostLeg
                    || position.urgency == Urgency.AT_ONCE
                    || Balancer.hasToReduce(position)
                    || awaitsOrders(position.first())
                    || awaitsOrders(position.second());
        }
    }

    /** While lost fills are being recovered, a flat leg may be only a step in their history. */
    private boolean noteReduction(HedgedPosition position, HedgeLeg leg) {
        final boolean isReduced = Balancer.isReduced(position, leg);
        final boolean isLost = leg.isFlat() || Long.signum(leg.units()) != Long.signum(leg.knownUnits);
        if (isReduced && isLost && !orders.awaitsComparison(leg)) {
            position.endAt(leg.shard());
        }
        return isReduced;
    }

    private void finish(HedgedPosition position) {
        final StrategySlot slot = state.strategies().find(position.ownerId());
        if (position.urgency == Urgency.EXIT || (slot != null && slot.state() == StrategyState.EXITING)) {
            position.retarget(0);
        }
        // Without this, a rest that becomes tradable would count as a new fill of the strategy, and stay open.
        position.hedgesFills &= slot != null && !slot.isStopped() && slot.state() != StrategyState.EXITING;
        position.urgency = Urgency.TARGET;
        position.mustReduce = false;
        position.first().closesAlone = false;
        position.second().closesAlone = false;

        position.wakeOwner();
    }

    /** A rest below the minimum order becomes tradable without a fill, as when an offsetting owner leaves. A stopped strategy would never close it. */
    private boolean hasClosableRest(HedgedPosition position) {
        if (position.phase != Phase.FLAT
                || position.hedgesFills
                || !(hasBecomeTradable(position.first()) || hasBecomeTradable(position.second()))) {
            return false;
        }
        final StrategySlot slot = state.strategies().find(position.ownerId());
        return slot == null || slot.state() != StrategyState.RUNNING;
    }

    private static boolean hasBecomeTradable(HedgeLeg leg) {
        return leg.units() == leg.knownUnits && !leg.isFlat();
    }

    private void updateSide(HedgedPosition position) {
        final HedgeLeg first = position.first();
        final HedgeLeg second = position.second();
        if (!first.isFlat()) {
            setSide(position, Long.signum(first.units()));
        } else if (!second.isFlat() && position.side == 0 && position.targetUnits == 0) {
            setSide(position, -Long.signum(second.units()));
        } else if (second.isFlat() && !position.isLeaving() && !hasEngineOrder(first) && !hasEngineOrder(second)) {
            setSide(position, 0);
        }
    }

    private void setSide(HedgedPosition position, int side) {
        final int before = position.side;
        if (side == before) {
            return;
        }
        position.side = side;
        final StrategySlot slot = state.strategies().find(position.ownerId());
        if (side != 0) {
            exits().cancelRemainders(position.first().shard(), position.ownerId());
            exits().cancelRemainders(position.second().shard(), position.ownerId());
        } else if (Long.signum(position.targetUnits) == -before && slot != null) {
            position.retarget(position.targetUnits);
            slot.context().host().portfolioHedges().reviewEntry(position);
        }
        reviewExits(position);
    }

    /** The exits of a flat leg wait for the end of the trade. */
    private void reviewExits(HedgedPosition position) {
        position.wakeOwner();
        exits().review(position.first().shard());
        exits().review(position.second().shard());
    }

    /** Once one leg is flat, the other is closed too, even if it is within the tolerance. */
    @Override
    public void afterBalance(HedgedPosition position) {
        if (position.urgency == Urgency.AT_ONCE) {
            closeAlone(position, position.first(), position.second());
            closeAlone(position, position.second(), position.first());
        }
    }

    private void closeAlone(HedgedPosition position, HedgeLeg leg, HedgeLeg other) {
        if (!leg.isFlat()
                && (leg.closesAlone || (other.isFlat() && !position.isImbalanced()))
                && !isKilled(position, leg)) {
            exits().keepClosing(leg.shard(), position.ownerId());
        }
    }

    /** A new close could not be sent, and would only undo the operator's cancel-all. */
    private boolean isKilled(HedgedPosition position, HedgeLeg leg) {
        final Side side = leg.units() > 0 ? Side.SELL : Side.BUY;
        final long lots = leg.freeLots(side);
        return lots > 0
                && orders.check(position, leg, HedgeRole.HEDGE, side, lots) == RejectReason.HALTED
                && !orders.passes(position, leg, RejectReason.HALTED);
    }

    @Override
    public void onExit(HedgedPosition position) {
        position.end(Urgency.EXIT);
        position.dropNextTrade();
    }

    @Override
    public void onStart(HedgedPosition position) {
        if (position.urgency == Urgency.EXIT) {
            position.urgency = Urgency.TARGET;
        }
    }

    /** The trade begins with its first slice, because that may still fill after the target has changed. */
    @Override
    public void onSlice(HedgedPosition position, Side side) {
        if (position.side == 0) {
            setSide(position, side.sign());
        }
    }

    /** The owner's resting and waiting orders do not count, because a closing order displaces them. */
    @Override
    public boolean awaitsOrders(HedgeLeg leg) {
        return hasEngineOrder(leg) || leg.inFlightUnits(Side.BUY) > 0 || leg.inFlightUnits(Side.SELL) > 0;
    }

    @Override
    public boolean awaitsCancelledEntry(HedgeLeg leg, Side side) {
        for (SyntheticOrder order = leg.firstOrder(); order != null; order = leg.nextOrder(order)) {
            if (order.side() == side
                    && order.goal() == SyntheticOrder.Goal.CANCEL
                    && order.attempt().liveLots() > 0
                    && !order.role().isExit()
                    && !order.isBackstop()) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasEngineOrder(HedgeLeg leg) {
        SyntheticOrder order = leg.firstOrder();
        while (order != null && order.hedgeRole() == HedgeRole.NONE) {
            order = leg.nextOrder(order);
        }
        return order != null;
    }

    @Override
    public boolean closesLeg(HedgeLeg leg, OrderTerms terms) {
        return terms.purpose().role().reduces()
                && (leg.closesAlone || ExitRules.isOperatorClose(leg.shard(), leg.ownerId(), terms));
    }

    @Override
    public RejectReason checkSlice(HedgedPosition position, Side side, long lots, boolean rests) {
        return admission.checkSlice(position, side, lots, rests);
    }

    @Override
    public RejectReason checkHedge(HedgedPosition position, Side side, long lots, long newLots) {
        return admission.checkHedge(position, side, lots, newLots);
    }

    /** The margin guard would trade such a fill back at once, at a loss. */
    @Override
    public RejectReason checkOwnEntry(HedgedPosition position, Side side, long moreLots) {
        return orders.wouldBeNearLiquidation(position, side, moreLots)
                ? RejectReason.LIQUIDATION_DISTANCE
                : RejectReason.NONE;
    }
}
