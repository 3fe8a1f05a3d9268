package io.lockstep.statemachine.engine.calculation;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** Passes the responses of workers to the strategies that requested them. */
public final class CalculationDesk {
    private final StrategyRuntime strategies;

    public CalculationDesk(StrategyRuntime strategies) {
        this.strategies = strategies;
    }

    /** @param count may exceed the array; the response is then invalid */
    public RejectReason onAnswer(
            int strategyId, int index, long requestId, CalculationStatus status, long[] bits, int count) {
        final StrategySlot slot = strategies.find(strategyId);
        final Calculations calculations =
                slot == null ? null : slot.context().host().calculations();
        if (slot == null || calculations == null) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        try {
            if (strategies.mayPropose(strategyId)) {
                strategies.calls().enter(strategyId, slot.kind());
                calculations.onAnswer(index, requestId, status, bits, count);
                strategies.calls().leave();
            }
        } catch (RuntimeException | LinkageError e) {
            strategies.fault(slot, strategies.calls().leave(e));
        }
        return RejectReason.NONE;
    }
}
