package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.PassLimit;
import io.lockstep.statemachine.engine.ledger.Bookkeeper;
import io.lockstep.statemachine.engine.risk.RiskEngine;

/** Selects the exit rules by behaviour level. The engine's host supplies both sets, so no package of the engine depends on them. */
public final class ExitPolicies {
    /** The parts of the engine that exit rules work with. */
    public record Parts(
            EngineState state,
            OrderDesk desk,
            ProposalDesk proposals,
            RiskEngine risk,
            BackstopOrders backstops,
            Bookkeeper bookkeeper,
            PassLimit passes,
            Outputs out) {}

    @FunctionalInterface
    public interface Factory {
        ExitPolicy create(Parts parts);
    }

    private final Levels levels;
    private final ExitPolicy[] policies = new ExitPolicy[2];

    public ExitPolicies(Levels levels) {
        this.levels = levels;
    }

    /** To be called once, before the first input. */
    public void install(Parts parts, Factory legacy, Factory today) {
        policies[0] = legacy.create(parts);
        policies[1] = today.create(parts);
    }

    public ExitPolicy current() {
        return policies[levels.has(Behaviour.OWNED_POSITIONS) ? 1 : 0];
    }
}
