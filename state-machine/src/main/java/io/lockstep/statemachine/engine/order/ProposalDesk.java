package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.AnomalyKind;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Proposals;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import org.jspecify.annotations.Nullable;

/** Between what strategies wish and what is done: the one place where a proposal becomes an order, if risk lets it. */
public final class ProposalDesk {
    private final Proposals proposals;
    private final SyntheticOrders orders;
    private final StrategyRuntime strategies;
    private final OrderDesk desk;
    private final RiskScopes scopes;
    private final Levels levels;
    private final Outputs out;
    private final Proposal[] legs = new Proposal[OrderDesk.MOST_LEGS];

    public ProposalDesk(
            Proposals proposals,
            SyntheticOrders orders,
            StrategyRuntime strategies,
            OrderDesk desk,
            RiskScopes scopes,
            Levels levels,
            Outputs out) {
        this.proposals = proposals;
        this.orders = orders;
        this.strategies = strategies;
        this.desk = desk;
        this.scopes = scopes;
        this.levels = levels;
        this.out = out;
    }

    /**
     * Decides on each proposal that an input led to, in the order they were made; what becomes of one may lead to more.
     *
     * @return the reason of the last one
     */
    public RejectReason carryOutAll() {
        RejectReason reason = RejectReason.NONE;
        Proposal proposal = next();
        while (proposal != null) {
            reason = report(proposal, carryOut(proposal));
            proposal = next();
        }
        return reason;
    }

    private @Nullable Proposal next() {
        StrategySlot faulted = strategies.takeFaulted();
        while (faulted != null) {
            final int shardId = faulted.context().shard().shardId();
            out.anomaly(AnomalyKind.STRATEGY_FAULT, shardId, 0, faulted.strategyId(), 0);
            desk.cancelAllOf(faulted.strategyId());
            faulted = strategies.takeFaulted();
        }
        return proposals.take();
    }

    /** The others of its list were proposed right behind it; where one is missing, there is no list. */
    private RejectReason open(Proposal first) {
        legs[0] = first;
        final PortfolioLeg owner = first.shard().owners().find(first.strategyId());
        if (owner != null) {
            return openLimitOrder(first, owner);
        }
        final int count = first.putExits(legs);
        if (count > 1) {
            for (int leg = 1; leg < count; leg++) {
                moveToSteps(legs[leg]);
            }
            return desk.open(ListKind.BRACKET, legs, count);
        }
        final ListKind kind = first.listKind();
        for (int leg = 1; leg < kind.legs(); leg++) {
            final Proposal other = proposals.take();
            if (other == null || other.kind() != Proposal.Kind.SUBMIT || other.strategyId() != first.strategyId()) {
                return RejectReason.INVALID_LIST;
            }
            moveToSteps(other);
            legs[leg] = other;
        }
        final RejectReason reason = desk.open(kind, legs, kind.legs());
        return kind == ListKind.SINGLE ? unlessDisplacing(first, reason, false) : reason;
    }

    private RejectReason unlessDisplacing(Proposal proposal, RejectReason reason, boolean isOfEngine) {
        return reason != RejectReason.NONE && desk.policy().admission().displaces(proposal, reason, isOfEngine)
                ? RejectReason.NONE
                : reason;
    }

    /** The only orders that a portfolio strategy proposes itself. */
    private RejectReason openLimitOrder(Proposal proposal, PortfolioLeg leg) {
        final boolean isRefused = leg.refusesEntry();
        if (isRefused) {
            leg.markChanged(); // the rebalancer cancels the held order, and explains why
        }
        if (isRefused || leg.holdsLimitOrders()) {
            return desk.open(ListKind.SINGLE, legs, 1, true);
        }
        final long lots = leg.allowedLots(proposal.terms());
        if (lots == 0 && proposal.quantityLots() > 0) {
            return RejectReason.BALANCE;
        }
        proposal.terms().quantityLots = lots;
        return desk.open(ListKind.SINGLE, legs, 1);
    }

    /** Decides at once on a market order or an exit for a portfolio, whether or not its strategy is running. */
    public RejectReason openForPortfolio(Proposal proposal) {
        legs[0] = proposal;
        final RejectReason reason = desk.open(ListKind.SINGLE, legs, 1);
        return report(proposal, unlessDisplacing(proposal, reason, true));
    }

    /** Opens a portfolio's limit order, which is not sent until it is released. */
    public RejectReason holdForPortfolio(Proposal proposal) {
        legs[0] = proposal;
        return report(proposal, desk.open(ListKind.SINGLE, legs, 1, true));
    }

    /** Publishes a rejection, and passes the decision to the strategy. Returns the reason. */
    public RejectReason report(Proposal proposal, RejectReason reason) {
        if (reason != RejectReason.NONE) {
            out.proposalRejected(proposal, reason);
        }
        strategies.onDecided(proposal, reason);
        return reason;
    }

    /** A strategy calculates in ticks; an operator, who means what he says, is told. */
    private void moveToSteps(Proposal proposal) {
        if (proposal.strategyId() != SyntheticOrder.NO_STRATEGY && levels.has(Behaviour.PRICES_ON_STEPS)) {
            proposal.terms().moveToSteps(proposal.shard().instrument().priceStepTicks());
        }
    }

    private void onExited(int strategyId) {
        final StrategySlot slot = strategies.find(strategyId);
        final boolean wasRequested = slot != null && slot.state() == StrategyState.EXITING;
        strategies.stop(strategyId);
        if (slot != null && levels.has(Behaviour.ENDED_TRADES)) {
            desk.policy().commands().onExited(slot, wasRequested, false);
        } else {
            desk.cancelAll(scopes.get(Scope.STRATEGY, strategyId));
        }
    }

    private RejectReason carryOut(Proposal proposal) {
        if (!strategies.mayPropose(proposal.strategyId())) {
            return proposals.areTooMany(proposal.strategyId())
                    ? RejectReason.TOO_MANY_PROPOSALS
                    : RejectReason.WRONG_STATE;
        }
        moveToSteps(proposal);
        if (proposal.kind() == Proposal.Kind.SUBMIT) {
            return open(proposal);
        }
        if (proposal.kind() == Proposal.Kind.EXIT) {
            onExited(proposal.strategyId());
            return RejectReason.NONE;
        }
        final SyntheticOrder order = orders.findOpen(proposal.orderId());
        if (order == null) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (order.hedgeRole() != HedgeRole.NONE && proposal.strategyId() != SyntheticOrder.NO_STRATEGY) {
            return RejectReason.HEDGED_LEG;
        }
        if (proposal.kind() == Proposal.Kind.REPLACE) {
            return desk.replace(order, proposal.priceTicks(), proposal.quantityLots());
        }
        return desk.requestCancel(order);
    }
}
