package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;

/** Selects the exit rules by behaviour level. The engine's host supplies both sets, so no package of the engine depends on them. */
public final class ExitPolicies {
    private final Levels levels;
    private final ExitPolicy[] policies = new ExitPolicy[2];

    public ExitPolicies(Levels levels) {
        this.levels = levels;
    }

    /** To be called once, before the first input. */
    public void install(ExitPolicy legacy, ExitPolicy today) {
        policies[0] = legacy;
        policies[1] = today;
    }

    public ExitPolicy current() {
        return policies[levels.has(Behaviour.OWNED_POSITIONS) ? 1 : 0];
    }
}
