package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.bot.BotCheckpoint;
import io.lockstep.statemachine.engine.bot.BotLease;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.calculation.CalculationSlot;
import io.lockstep.statemachine.engine.calculation.CalculationStatus;
import io.lockstep.statemachine.engine.outbox.Account;

/** The outputs about code that runs outside the engine: bots, calculation workers and the firm's risk service. Arguments are valid during the call only. */
public interface ExternalOutputs {
    void botLeaseChanged(int strategyId, BotLease lease);

    void botLeaseInfo(long sessionId, int strategyId, BotStrategy bot);

    /** As many responses as the checkpoint needs. */
    void botCheckpointInfo(long sessionId, BotCheckpoint checkpoint);

    void calculationRequested(int strategyId, CalculationSlot calculation, long[] inputBits, int count);

    void calculationEnded(
            int strategyId, CalculationSlot calculation, long requestId, CalculationStatus status, long elapsedNs);

    /** To the holder of the account's lease. */
    void leaseBudget(Account account, Budget budget);
}
