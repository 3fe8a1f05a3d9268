package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.PassLimit;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.ProposalDesk;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.time.Timers;

/**
 * Turns the targets and exits of portfolio strategies into orders. It runs after an input's proposals, for the legs that have changed.
 * Each pass decides from the current position and open orders, so there is no intermediate step to get stuck in. A leg has at most one
 * market order at a time.
 */
public final class Rebalancer {

    /** The pause doubles with each failure, up to 64 s. */
    private static final int MAX_DOUBLINGS = 6;

    private static final int MAX_PASSES = 1_000;
    /** How long increases wait for the order that reduces another leg. */
    private static final long REDUCTION_TIMEOUT_NS = 10 * LegTimers.RETRY_NS;

    private final SyntheticOrders orders;
    private final StrategyRuntime strategies;
    private final OrderDesk desk;
    private final RiskEngine risk;
    private final PassLimit passes;
    private final PortfolioOrders proposer;
    private final ExitPolicies policies;
    private final LimitOrders limitOrders;
    private final TargetLimitOrders targetLimits;

    public Rebalancer(
            Limits limits,
            SyntheticOrders orders,
            StrategyRuntime strategies,
            ProposalDesk proposals,
            OrderDesk desk,
            RiskEngine risk,
            RiskScopes scopes,
            ExitPolicies policies,
            PassLimit passes) {
        this.orders = orders;
        this.strategies = strategies;
        this.desk = desk;
        this.risk = risk;
        this.passes = passes;
        proposer = new PortfolioOrders(limits, orders, proposals);
        limitOrders = new LimitOrders(strategies, desk, risk.exitRules(), proposer);
        targetLimits = new TargetLimitOrders(orders, strategies, desk, risk, scopes, proposer);
        this.policies = policies;
    }

    private ExitPolicy.Portfolios exits() {
        return policies.current().portfolios();
    }

    /**
     * Makes one pass over the portfolios that have changed, and returns whether there were any.
     *
     * @param pass the number of earlier passes for this input
     */
    public boolean work(int pass) {
        if (!strategies.agenda().takeWork()) {
            return false;
        }
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            final StrategyPortfolio portfolio = slot == null ? null : slot.portfolio();
            if (slot != null && portfolio != null && portfolio.takeWork()) {
                if (pass > MAX_PASSES && strategies.mayPropose(id)) {
                    strategies.fault(
                            slot,
                            new IllegalStateException(
                                    "the strategy answers each rejection with another order, without end"));
                }
                if (slot.state() == StrategyState.EXITING) {
                    onExiting(portfolio);
                }
                work(portfolio);
                if (slot.state() == StrategyState.EXITING && !CloseOuts.isClosingOut(portfolio)) {
                    slot.context().exited();
                }
            }
        }
        return true;
    }

    private void onExiting(StrategyPortfolio portfolio) {
        for (PortfolioLeg leg : portfolio.legs()) {
            if (hasPassesLeft(leg)) {
                exits().onExiting(leg);
            }
        }
    }

    private boolean hasPassesLeft(PortfolioLeg leg) {
        return !passes.isExceeded(PassLimit.Loop.REBALANCER, leg.shard());
    }

    private void work(StrategyPortfolio portfolio) {
        boolean isReducing = false;
        for (PortfolioLeg leg = portfolio.nextBusy(null); leg != null; leg = portfolio.nextBusy(leg)) {
            leg.isInPass = leg.needsWork && passes.admits(PassLimit.Loop.REBALANCER, leg.shard());
            leg.needsWork = false;
            if (leg.isInPass) {
                exits().beginPass(leg);
                settleOrder(leg);
                final long orderId = leg.target().orderId();
                exits().review(leg);
                limitOrders.cancelSuperseded(leg);
                targetLimits.review(leg);
                convertWeight(leg);
                reduce(leg);
                if (orderId == SyntheticOrder.NONE
                        && leg.target().orderId() != orderId
                        && has(leg, Behaviour.STUCK_LEGS)) {
                    leg.target().setRetryNs(proposer.wakeAfter(leg, REDUCTION_TIMEOUT_NS));
                }
            }
            isReducing |= isReducing(leg);
        }
        for (PortfolioLeg leg = portfolio.nextBusy(null); leg != null; leg = portfolio.nextBusy(leg)) {
            if (!isReducing && leg.target().isPending() && hasPassesLeft(leg)) {
                increase(leg);
            }
            if (leg.isInPass) {
                limitOrders.release(leg);
                do {
                    exits().update(leg);
                } while (leg.trade().review() && passes.admits(PassLimit.Loop.REBALANCER, leg.shard()));
            }
            if (!hasPassesLeft(leg)) {
                leg.exits().acceptChanges(); // no snapshot holds these marks
            }
            portfolio.endPass(leg);
        }
    }

    /** Takes note of a market order that has ended. */
    private void settleOrder(PortfolioLeg leg) {
        final Target target = leg.target();
        final SyntheticOrder order = target.orderId() == SyntheticOrder.NONE ? null : orders.find(target.orderId());
        if (order != null && !order.isEnded()) {
            if ((order.state() == OrderState.WAITING && !target.owns(order.orderId()))
                    || TargetLimitOrders.replaces(leg, order)
                    || exits().isOutOfDate(leg, order)) {
                desk.cancel(order); // it has not reached the venue, and is out of date
            }
            return;
        }
        if (target.orderId() != SyntheticOrder.NONE && has(leg, Behaviour.STUCK_LEGS)) {
            target.setRetryNs(0);
        }
        final boolean wasLast = target.isLastOrder();
        target.setOrder(SyntheticOrder.NONE, false);
        if (order == null || !target.owns(order.orderId())) {
            return;
        }
        if (order.state() == OrderState.FILLED) {
            target.setFailures(0);
            if (wasLast) {
                target.drop();
            }
        } else if (reductionLots(leg) != 0 && exits().retriesReduction(leg)) {
            if (order.filledLots() == 0) {
                backOff(leg, true);
            }
        } else if (isHalted(leg)
                || (order.state() == OrderState.REJECTED && order.side().sign() * leg.lots() >= 0)) {
            target.drop();
        } else {
            backOff(leg, false);
        }
    }

    private boolean areExitsSuspended(PortfolioLeg leg) {
        return risk.exitRules().areSuspended(leg.shard(), leg.portfolio().strategyId());
    }

    private boolean isHalted(PortfolioLeg leg) {
        return risk.isHalted(leg.shard(), leg.portfolio().strategyId());
    }

    private void convertWeight(PortfolioLeg leg) {
        final Target target = leg.target();
        if (target.kind() != Target.Kind.WEIGHT) {
            return;
        }
        final long lots = leg.portfolio().funds().lotsOfWeight(leg, target.value());
        if (lots != Money.OVERFLOW) {
            target.convertWeight(lots);
        } else if (target.isExpired(leg.portfolio().nowNs())) {
            giveUp(leg, "target dropped: the price or the account's balance was unknown for a minute");
        } else if (target.retryNs() == 0) {
            target.setRetryNs(proposer.wakeAfter(leg, LegTimers.RETRY_NS));
        }
    }

    private void giveUp(PortfolioLeg leg, String note) {
        strategies.note(leg.portfolio().strategyId(), leg.shard(), note);
        leg.target().drop();
        leg.markChanged();
    }

    /** The signed quantity that takes the position toward zero, and at most to zero; 0 if there is none to trade. */
    static long reductionLots(PortfolioLeg leg) {
        final Target target = leg.target();
        if (!target.isClosingOut() && (!target.isPending() || target.kind() == Target.Kind.WEIGHT)) {
            return 0;
        }
        final long lots = leg.lots();
        final long wanted = target.isClosingOut() ? 0 : OrderSizes.toStep(leg.shard(), target.value());
        final long change = Math.clamp(wanted, Math.min(0, lots), Math.max(0, lots)) - lots;
        return OrderSizes.isTradable(leg.shard(), change) ? change : 0;
    }

    /** Whether increases should wait for this leg. One that is failing, overdue or in doubt does not hold up the others. */
    private boolean isReducing(PortfolioLeg leg) {
        final boolean isOverdue = leg.target().orderId() != SyntheticOrder.NONE
                && leg.target().retryNs() == 0
                && has(leg, Behaviour.STUCK_LEGS);
        return reductionLots(leg) != 0
                && !isOverdue
                && !TargetLimits.applies(leg)
                && leg.target().failures() == 0
                && leg.shard().inDoubt() == 0
                && !hasFailingExit(leg);
    }

    /** A triggered exit is retried without a time limit, and its failures are not counted in the leg's target. */
    private boolean hasFailingExit(PortfolioLeg leg) {
        final SyntheticOrder exit = exits().triggered(leg);
        if (exit == null || !leg.shard().owners().completeExits()) {
            return false;
        }
        final boolean isPaused = exit.state() == OrderState.WAITING && exit.sliceTimerId() != Timers.NONE;
        return isPaused || exit.purpose().failures() > 0;
    }

    private void reduce(PortfolioLeg leg) {
        final Target target = leg.target();
        if (target.orderId() != SyntheticOrder.NONE || leg.awaitsCancels()) {
            return;
        }
        final SyntheticOrder exit = exits().triggered(leg);
        final long lots = reductionLots(leg);
        if (exit != null) {
            exits().continueTriggered(leg, exit);
        } else if (lots == 0) {
            if (target.isClosingOut()) {
                exits().reportRemainder(leg);
            }
            target.setCloseOut(Target.CloseOut.NONE);
        } else if (target.limit().orderId() != SyntheticOrder.NONE) {
            return;
        } else if (target.retryNs() == 0 && exits().awaitsOutsideClose(leg)) {
            backOff(leg, true);
        } else if (target.retryNs() == 0) {
            final long part = OrderSizes.firstPart(leg.shard(), lots, true);
            final boolean isLast =
                    !target.isClosingOut() && leg.lots() + part == OrderSizes.toStep(leg.shard(), target.value());
            send(leg, part, isLast, true);
        }
    }

    private void increase(PortfolioLeg leg) {
        final Target target = leg.target();
        if (target.kind() == Target.Kind.WEIGHT
                || target.isClosingOut()
                || target.orderId() != SyntheticOrder.NONE
                || target.limit().orderId() != SyntheticOrder.NONE
                || target.limit().isExpired()
                || reductionLots(leg) != 0
                || leg.awaitsCancels()) {
            return;
        }
        final Shard shard = leg.shard();
        final long lots = OrderSizes.toStep(shard, target.value()) - leg.lots();
        final String refusal = leg.portfolio().rules().entryRefusal(leg);
        if (target.isManual() || !OrderSizes.isTradable(shard, lots)) {
            if (!target.isManual() && target.value() != 0 && leg.side() == 0) {
                strategies.onEntryTooSmall(leg.portfolio().strategyId(), shard);
                giveUp(leg, "target not traded: it is below the venue's minimum order");
            }
            target.drop();
            leg.markChanged();
        } else if (!leg.isWarm()) {
            giveUp(leg, "target not traded: the instrument is still warming up");
        } else if (refusal != null) {
            giveUp(leg, refusal);
        } else if (target.isExpired(leg.portfolio().nowNs())) {
            giveUp(leg, "target dropped: it could not be reached within a minute");
        } else if (target.retryNs() == 0) {
            final long affordable = affordableLots(leg, lots);
            final long part = OrderSizes.firstPart(shard, affordable, false);
            if (leg.portfolio().funds().takesWaitingCash(leg, part, risk.spotFunds())) {
                giveUp(leg, "target not traded: the cash is reserved for limit entries that wait");
            } else if (OrderSizes.isTradable(shard, part)) {
                send(leg, part, part == affordable, false);
            } else {
                giveUp(leg, "target not traded: the free cash is below the venue's minimum order");
            }
        }
    }

    private long affordableLots(PortfolioLeg leg, long lots) {
        final Shard shard = leg.shard();
        final boolean isLimited = leg.target().kind() == Target.Kind.WEIGHTED_LOTS
                && shard.instrument().kind().isSpot()
                && shard.book().askTicks() > 0;
        if (!isLimited) {
            return lots;
        }
        return Math.min(
                lots,
                has(leg, Behaviour.SHARED_WALLETS)
                        ? leg.portfolio().funds().affordableLots(leg, risk.spotFunds())
                        : LegacySizing.affordableLots(leg));
    }

    private void send(PortfolioLeg leg, long lots, boolean isLast, boolean isReduction) {
        final Target target = leg.target();
        final RejectReason gate = risk.closed(leg.shard(), leg.portfolio().strategyId());
        if (target.failures() > 0
                && (!target.isManual() || !leg.shard().account().isLeased())
                && (isTemporary(gate)
                        || (gate == RejectReason.HALTED && target.isClosingOut() && areExitsSuspended(leg)))) {
            target.setRetryNs(
                    proposer.wakeAfter(leg, LegTimers.RETRY_NS)); // the first rejection has reported the obstacle
            return;
        }
        if (TargetLimits.applies(leg)) {
            if (!targetLimits.send(leg, lots, isLast, isReduction)) {
                backOff(leg, true);
            }
            return;
        }
        if (lots == -leg.lots() && gate == RejectReason.NONE) {
            exits().disarm(leg);
        }
        final Proposal proposal = proposer.begin(leg, lots).market().retryUnsentFor(Proposal.RETRY_UNSENT_NS);
        if (target.isManual()) {
            proposal.timeInForce(TimeInForce.IOC).reduceOnly(true);
        }
        proposal.terms().setContinuedExit(leg.continuedExit());
        target.setOrder(proposal.orderId(), isLast);
        final RejectReason reason = proposer.decide(proposal);
        if (reason == RejectReason.NONE) {
            return;
        }
        target.setOrder(SyntheticOrder.NONE, false);
        final boolean isUrgent = exits().isUrgent(leg);
        backOff(leg, isUrgent || isTemporary(reason) || !isReduction || reason == RejectReason.HALTED);
        final boolean isHopeless = reason == RejectReason.HALTED || (!isReduction && !isTemporary(reason));
        if (isHopeless
                && !CloseOuts.isLasting(leg)
                && target.owns(proposal.orderId())) { // onRejected may have set another target
            target.drop();
        }
        leg.markChanged();
    }

    /** The pause also bounds a strategy that answers each rejection with a new target. */
    private void backOff(PortfolioLeg leg, boolean isBrief) {
        final Target target = leg.target();
        final long doublings = isBrief ? 0 : Math.min(target.failures(), MAX_DOUBLINGS);
        target.setRetryNs(proposer.wakeAfter(leg, LegTimers.RETRY_NS << doublings));
        target.setFailures(target.failures() + 1);
    }

    static boolean isTemporary(RejectReason reason) {
        return switch (reason) {
            case NO_GATEWAY,
                    STALE_BOOK,
                    STALE_VALUATION,
                    SHARD_IN_DOUBT,
                    ORDER_RATE,
                    MARGIN_UNKNOWN,
                    LEVERAGE_PENDING,
                    HEDGE_BLOCKED -> true;
            default -> false;
        };
    }

    private boolean has(PortfolioLeg leg, Behaviour behaviour) {
        final StrategySlot slot = strategies.find(leg.portfolio().strategyId());
        return slot != null && slot.context().has(behaviour);
    }
}
