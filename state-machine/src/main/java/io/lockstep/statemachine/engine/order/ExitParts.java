package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.PassLimit;
import io.lockstep.statemachine.engine.ledger.Bookkeeper;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;

/** The parts of the engine that exit rules work with. */
public record ExitParts(
        EngineState state,
        StrategyRuntime strategies,
        OrderDesk desk,
        ProposalDesk proposals,
        RiskEngine risk,
        BackstopOrders backstops,
        Bookkeeper bookkeeper,
        PassLimit passes,
        Outputs out) {
    @FunctionalInterface
    public interface Factory {
        ExitPolicy create(ExitParts parts);
    }
}
