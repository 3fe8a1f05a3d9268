package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.risk.Portfolio;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** Closes positions without the code of their strategies. */
public final class Flattening {
    private final Slots<Shard> shards;
    private final Portfolio portfolio;
    private final ExitPolicies policies;

    public Flattening(Slots<Shard> shards, Portfolio portfolio, ExitPolicies policies) {
        this.shards = shards;
        this.portfolio = portfolio;
        this.policies = policies;
    }

    /** For a stopped or faulted strategy. */
    public RejectReason exit(StrategySlot slot, boolean isForced) {
        final StrategyPortfolio held = slot.portfolio();
        if (held != null) {
            for (PortfolioLeg leg : held.legs()) {
                if (!leg.shard().owners().isLeftAsHedge(slot.strategyId())) {
                    policies.current().commands().endTrade(leg, false);
                }
            }
            return RejectReason.NONE;
        }
        return policies.current().commands().exit(slot, isForced);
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
                policies.current().commands().endTrade(leg, false);
            }
        }
        policies.current().commands().closeOnLoss(shard, scope);
    }
}
