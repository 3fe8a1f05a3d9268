package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;

/**
 * Sends, reprices and times out the order of a target with a {@link TargetLimit}. To the exits it is an ordinary limit order: they stay
 * armed beside it, and cancel it when they trigger. A successor is sent only after it has ended, so a late fill is never traded twice.
 */
final class TargetLimitOrders {
    private final SyntheticOrders orders;
    private final StrategyRuntime strategies;
    private final OrderDesk desk;
    private final RiskEngine risk;
    private final RiskScopes scopes;
    private final PortfolioOrders proposer;

    TargetLimitOrders(
            SyntheticOrders orders,
            StrategyRuntime strategies,
            OrderDesk desk,
            RiskEngine risk,
            RiskScopes scopes,
            PortfolioOrders proposer) {
        this.orders = orders;
        this.strategies = strategies;
        this.desk = desk;
        this.risk = risk;
        this.scopes = scopes;
        this.proposer = proposer;
    }

    /** Whether an earlier target's market entry still waits for a backstop's cancellation, and can give way to this limit. */
    static boolean replaces(PortfolioLeg leg, SyntheticOrder order) {
        return TargetLimits.applies(leg)
                && order.attempt().isDeferred()
                && order.side().sign() * leg.lots() >= 0;
    }

    /**
     * An order that would defeat a backstop is held until it can trade, and then sent as IOC. A resting spot sale would lock the backstop's
     * coins, and a resting entry could fill while no gateway runs to place one.
     */
    private boolean waitsInEngine(PortfolioLeg leg, int side) {
        final boolean isSpotSale = side < 0 && leg.shard().instrument().kind().isSpot();
        final boolean defeatsBackstop =
                isSpotSale ? leg.reliesOnStop() : (side != -leg.side() && !scopes.allows(RiskLimit.RESTING_ENTRIES));
        return defeatsBackstop && scopes.backstopPpm(leg.shard(), leg.strategyId()) > 0;
    }

    void review(PortfolioLeg leg) {
        final TargetLimit limit = leg.target().limit();
        if (limit.dueNs() != 0 && limit.dueNs() < leg.portfolio().nowNs()) {
            limit.expire(); // after an outage, an earlier timer can wake the leg first
        }
        final SyntheticOrder order = limit.orderId() == SyntheticOrder.NONE ? null : orders.find(limit.orderId());
        if (order != null && !order.isEnded()) {
            if (order.goal() != SyntheticOrder.Goal.CANCEL && isOutdated(leg, order)) {
                limit.setWithdrawn();
                desk.cancel(order);
            } else if (TargetLimits.isDue(leg)
                    && !isBlocked(leg)
                    && !Rebalancer.isTemporary(risk.closed(leg.shard(), leg.strategyId()))) {
                desk.release(order, order.leavesLots());
                if (order.isEnded() && !hasMissed(order)) {
                    proposer.reportRejection(order);
                }
            }
            return;
        }
        if (order != null && limit.isSet() && leg.target().owns(order.orderId())) {
            settle(leg, order);
        }
        limit.setOrder(SyntheticOrder.NONE, false);
        if (TargetLimits.applies(leg)
                && Rebalancer.reductionLots(leg) != 0
                && isHalted(leg)
                && (limit.endsAtMarket() || !limit.isExpired())) {
            reviewHaltedExit(leg);
        } else if (limit.isExpired()) {
            strategies.note(leg.strategyId(), leg.shard(), "limit order not filled: it was cancelled or has timed out");
            end(leg, limit.endsAtMarket());
        }
    }

    /** A halt admits no limit order, so the exit trades at market: at its price, or at once if it would end at market. A kill delays it. */
    private void reviewHaltedExit(PortfolioLeg leg) {
        final TargetLimit limit = leg.target().limit();
        final long ticks = OrderSizes.touchTicks(leg.shard(), -leg.side());
        final boolean isReached = ticks > 0 && leg.side() * (ticks - limit.ticks()) >= 0;
        if ((isReached || limit.endsAtMarket()) && !risk.exitRules().areSuspended(leg.shard(), leg.strategyId())) {
            leg.target().continueAtMarket();
        }
    }

    private boolean isHalted(PortfolioLeg leg) {
        return risk.isHalted(leg.shard(), leg.strategyId());
    }

    private boolean isOutdated(PortfolioLeg leg, SyntheticOrder order) {
        final int side = order.side().sign();
        final long heldLots = leg.position().units() / leg.shard().instrument().unitsPerLot();
        final long roundingLots = Math.abs(heldLots - leg.lots());
        return !TargetLimits.applies(leg)
                || leg.target().limit().isExpired()
                || order.terms().isImmediate() != waitsInEngine(leg, side)
                || order.terms().priceTicks() != priceTicks(leg, side)
                || order.leavesLots()
                        > side * (OrderSizes.toStep(leg.shard(), leg.target().value()) - heldLots) + roundingLots;
    }

    /** An operator's cancellation is final. A reduction that the venue has ended may continue at market. */
    private void settle(PortfolioLeg leg, SyntheticOrder order) {
        final Target target = leg.target();
        if (order.state() == OrderState.FILLED) {
            target.setFailures(0);
            if (target.limit().isLastOrder()) {
                target.drop();
            }
        } else if (order.state() == OrderState.NOT_SENT || isExitCancelledAtVenue(leg, order) || hasMissed(order)) {
            target.setRetryNs(proposer.wakeAfter(leg, LegTimers.RETRY_NS));
        } else if (!target.limit().isWithdrawn()) {
            final boolean isByPerson = order.state() == OrderState.CANCELLED && order.reason() == RejectReason.NONE;
            end(leg, target.limit().endsAtMarket() && order.side().sign() * leg.lots() < 0 && !isByPerson);
        }
    }

    /** Whether an IOC order found too little at its price, or met a temporary obstacle. */
    private static boolean hasMissed(SyntheticOrder order) {
        return order.terms().isImmediate()
                && order.goal() != SyntheticOrder.Goal.CANCEL
                && order.state() != OrderState.REJECTED
                && (order.reason() == RejectReason.NONE || Rebalancer.isTemporary(order.reason()));
    }

    /** A gateway's shutdown, a kill file or the dead-man switch only delays an exit. The report does not name the cause. */
    private static boolean isExitCancelledAtVenue(PortfolioLeg leg, SyntheticOrder order) {
        return order.state() == OrderState.CANCELLED
                && order.goal() != SyntheticOrder.Goal.CANCEL
                && order.side().sign() * leg.lots() < 0
                && order.reason() == RejectReason.NONE;
    }

    private static boolean isBlocked(PortfolioLeg leg) {
        return leg.shard().account().hasKillFile(leg.shard().shardId());
    }

    private static void end(PortfolioLeg leg, boolean atMarket) {
        if (atMarket) {
            leg.target().continueAtMarket();
        } else if (TargetLimits.isReversing(leg)) {
            leg.requestTarget(Target.Kind.LOTS, 0);
        } else {
            leg.target().drop();
        }
    }

    /** Returns whether the order was accepted. */
    boolean send(PortfolioLeg leg, long lots, boolean isLast, boolean isReduction) {
        if (isReduction && (isBlocked(leg) || isHalted(leg))) {
            return false; // the exit stays, and is reviewed after the pause
        }
        final Target target = leg.target();
        final boolean waits = waitsInEngine(leg, Long.signum(lots));
        final long remainingNs = target.limit().timeoutNs() - leg.portfolio().nowNs();
        final Proposal proposal = proposer.begin(leg, lots)
                .limit(priceTicks(leg, Long.signum(lots)))
                .timeInForce(waits ? TimeInForce.IOC : TimeInForce.GTC)
                .retryUnsentFor(waits ? 0 : Math.clamp(remainingNs, 0, Proposal.RETRY_UNSENT_NS));
        // It can rest while the cell is down, and must not open a position after the backstop has closed this one.
        proposal.reduceOnly(isReduction && !leg.shard().instrument().kind().isSpot());
        target.limit().setOrder(proposal.orderId(), isLast);
        final RejectReason reason = waits ? proposer.hold(proposal) : proposer.decide(proposal);
        if (reason != RejectReason.NONE) {
            target.limit().setOrder(SyntheticOrder.NONE, false);
            if (!Rebalancer.isTemporary(reason) && target.owns(proposal.orderId())) {
                end(leg, isReduction && target.limit().endsAtMarket());
            }
            leg.markChanged();
        }
        return reason == RejectReason.NONE;
    }

    /** Rounded to the price step, in the strategy's favour. */
    private static long priceTicks(PortfolioLeg leg, int side) {
        final long step = leg.shard().instrument().priceStepTicks();
        final long ticks = leg.target().limit().ticks();
        return Math.max(1, side > 0 ? ticks / step : Math.ceilDiv(ticks, step)) * step;
    }
}
