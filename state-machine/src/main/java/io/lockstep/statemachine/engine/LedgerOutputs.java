package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.Comparison;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.risk.PendingChange;

/** Events and answers about corrections and tolerances. What is passed is valid during the call only. */
public interface LedgerOutputs {
    /** Follows {@link Events#changeProposed} of a {@link PendingChange.LedgerChange}. */
    void ledgerChangeProposed(PendingChange change, Assets assets);

    void toleranceChanged(LedgerAccount wallet, long oldUnits, Assets assets);

    void walletInfo(long sessionId, LedgerAccount wallet, long toleranceUnits, Assets assets);

    void positionInfo(long sessionId, Shard shard, Comparison comparison);

    void ledgerChangeInfo(long sessionId, PendingChange change, Assets assets);

    /** @param count of the answers before it */
    void ledgerEnd(long sessionId, int count);
}
