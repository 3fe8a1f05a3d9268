package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.ProposalDesk;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.Portfolio;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** Closes positions without the code of their strategies. */
public final class Flattening {
    private final Slots<Shard> shards;
    private final SyntheticOrders orders;
    private final StrategyRuntime strategies;
    private final PortfolioOrders proposer;
    private final Portfolio portfolio;
    private final ExitRules rules;

    public Flattening(
            Limits limits,
            Slots<Shard> shards,
            SyntheticOrders orders,
            StrategyRuntime strategies,
            ProposalDesk desk,
            Portfolio portfolio,
            RiskEngine risk) {
        this.shards = shards;
        this.orders = orders;
        this.strategies = strategies;
        this.portfolio = portfolio;
        proposer = new PortfolioOrders(limits, orders, desk);
        rules = risk.exitRules();
    }

    /** For a stopped or faulted strategy. A tick strategy's position is the shared part of its shards, so no other may be trading it. */
    public RejectReason exit(StrategySlot slot, boolean isForced) {
        final StrategyPortfolio held = slot.portfolio();
        if (held != null) {
            held.closeAll();
            return RejectReason.NONE;
        }
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot other = strategies.find(id);
            if (other != null && other.isTradingPositionOf(slot)) {
                return RejectReason.WRONG_STATE;
            }
        }
        RejectReason rejection = RejectReason.NONE;
        for (int i = 0; i < slot.shards().end(); i++) {
            final Shard shard = slot.shards().get(i);
            final long lots = OrderSizes.toStep(shard, shard.owners().sharedLots(shard));
            if (lots != 0 && !isSharedPartClosing(shard)) {
                final RejectReason reason = proposer.decide(
                        proposer.closeShared(shard, lots).timeInForce(isForced ? TimeInForce.IOC : TimeInForce.GTC));
                rejection = reason == RejectReason.NONE ? rejection : reason;
            }
        }
        return rejection;
    }

    /** After a loss limit. Each review repeats the call, which retries whatever is still open. */
    public void close(RiskScope scope) {
        for (int id = 0; id < shards.end() && !scope.suspendsExits(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && portfolio.isWithin(shard, scope)) {
                close(shard, scope);
            }
        }
    }

    private void close(Shard shard, RiskScope scope) {
        final boolean hasAllOwners = scope.kind() != Scope.STRATEGY;
        for (int id = 0; id < shard.owners().end(); id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            if (leg != null
                    && (hasAllOwners || id == scope.id())
                    && leg.side() != 0
                    && !leg.target().isClosingOut()) {
                leg.closeOut(Target.CloseOut.OPERATOR);
            }
        }
        final long lots = OrderSizes.toStep(shard, shard.owners().sharedLots(shard));
        if ((hasAllOwners || shard.owners().find(scope.id()) == null)
                && OrderSizes.isTradable(shard, -lots)
                && !rules.areSuspended(shard, SyntheticOrder.NO_STRATEGY)
                && !isSharedPartClosing(shard)) {
            proposer.decide(proposer.closeShared(shard, lots));
        }
    }

    private boolean isSharedPartClosing(Shard shard) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard() == shard
                    && order.terms().type().isAtMarket()
                    && order.isTriggered()
                    && !order.isHeld()
                    && shard.owners().find(order.strategyId()) == null) {
                return true;
            }
        }
        return false;
    }
}
