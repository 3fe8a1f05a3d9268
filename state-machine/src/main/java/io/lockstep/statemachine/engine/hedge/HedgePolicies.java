package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.order.ExitParts;

/** Selects the rules for hedged positions by behaviour level. */
final class HedgePolicies {
    private final Levels levels;
    private final LegacyHedgeRules legacy;
    private final PhaseRules today;

    HedgePolicies(ExitParts parts, HedgeOrders orders) {
        levels = parts.state().levels();
        legacy = new LegacyHedgeRules(parts.state().clock(), orders);
        today = new PhaseRules(parts, orders);
    }

    HedgeRules current() {
        return levels.has(Behaviour.HEDGED_TRADES) ? today : legacy;
    }

    /** Gives a position of level 10 its phase, if the level has been raised beyond that. */
    void onLevelRaised(HedgedPosition position) {
        if (!position.hasPhase() && current() instanceof PhaseRules) {
            legacy.handOver(position);
        }
    }
}
