package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.Purpose;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Proposal;

/** Rule 2 for an owner's own orders on the legs of its hedged position. */
final class OwnOrders implements OrderDesk.HedgeGuard {
    private final Hedges hedges;
    private final HedgeOrders orders;
    private final HedgePolicies policies;

    OwnOrders(Hedges hedges, HedgeOrders orders, HedgePolicies policies) {
        this.policies = policies;
        this.hedges = hedges;
        this.orders = orders;
    }

    @Override
    public RejectReason check(HedgedPosition position, Proposal proposal) {
        final Purpose purpose = proposal.terms().purpose();
        final HedgeLeg leg = position.leg(proposal.shard());
        final boolean isHedged = position.hedgesFills && leg == position.first();
        if (purpose.hedgeRole() != HedgeRole.NONE
                || purpose.role().isExit()
                || (purpose.role().reduces() && (!isHedged || policies.current().closesLeg(leg, proposal.terms())))) {
            return RejectReason.NONE;
        } else if (isHedged) {
            position.markChanged();
            return isAllowed(position, proposal.side(), Math.max(0, proposal.quantityLots()))
                    ? RejectReason.NONE
                    : RejectReason.HEDGE_BLOCKED;
        } else if (position.hedgesFills || position.targetUnits != 0 || !position.isFlat()) {
            return RejectReason.HEDGED_LEG;
        }
        hedges.release(position.ownerId(), leg.shard());
        return RejectReason.NONE;
    }

    /** The second leg must be able to hedge all orders of a side at once. */
    private boolean isAllowed(HedgedPosition position, Side side, long moreLots) {
        final HedgeLeg first = position.first();
        final long units =
                first.unitsOf(first.shard().owners().workingLots(position.ownerId(), side)) + first.unitsOf(moreLots);
        final boolean enlarges = units > -side.sign() * first.units();
        final boolean isCoolingDown = enlarges && hedges.nowNs() < position.growAtNs;
        return !position.isLeaving()
                && !isCoolingDown
                && !Slicer.awaitsHedge(position, hedges.nowNs())
                && orders.canHedge(policies.current(), position, side, units, moreLots)
                && (!enlarges
                        || units == 0
                        || orders.passes(position, first, policies.current().checkOwnEntry(position, side, moreLots)));
    }

    /** Cancels the waiting orders whose fills could not be hedged, or would disturb the engine's own. */
    void review(HedgedPosition position) {
        review(position, position.first());
        review(position, position.second());
        if (position.hedgesFills
                && position.first().isIdle()
                && position.obstacle == RejectReason.NONE
                && (canOnlySell(position) || isAllowed(position, Side.BUY, 0))) {
            isAllowed(position, Side.SELL, 0); // records the obstacle that rejects the owner's orders
        }
    }

    /** A spot leg without coins hedges no purchase. That is no obstacle, because the owner can still sell. */
    private static boolean canOnlySell(HedgedPosition position) {
        final HedgeLeg second = position.second();
        return position.hasPhase() && second.shard().instrument().kind().isSpot() && second.isFlat();
    }

    private void review(HedgedPosition position, HedgeLeg leg) {
        for (SyntheticOrder order = leg.firstOrder(); order != null; order = leg.nextOrder(order)) {
            final boolean waits = !order.terms().isImmediate()
                    || (order.state() == OrderState.WAITING
                            && !policies.current().closesLeg(leg, order.terms()));
            if (!waits || order.hedgeRole() != HedgeRole.NONE || order.role().isExit()) {
                continue;
            }
            if (!HedgeOutcomes.isHedgedOrder(position, order)) {
                if (!order.role().reduces() || position.isLeaving()) {
                    orders.cancel(order, RejectReason.HEDGED_LEG);
                }
            } else if (!isAllowed(position, order.side(), 0)) {
                orders.cancel(order, RejectReason.HEDGE_BLOCKED);
            }
        }
    }
}
