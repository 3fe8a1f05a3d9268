package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;

/** Assembles the exit rules of behaviour levels 1 to 8. */
public final class LegacyExits {
    private LegacyExits() {}

    public static ExitPolicy create(ExitParts parts) {
        final EngineState state = parts.state();
        final OrderLists lists =
                new OrderLists(state.orders(), parts.desk().worker(), parts.risk(), state.scopes(), state.levels());
        final LegacyTrades trades = new LegacyTrades(parts, lists);
        return new ExitPolicy(
                new LegacyAdmission(parts, lists),
                new LegacyAttempts(parts, lists),
                new LegacyClassifier(state.levels()),
                trades,
                new LegacyCommands(parts, lists, trades),
                new LegacyBackstops(parts),
                new LegacyPortfolioExits(parts));
    }
}
