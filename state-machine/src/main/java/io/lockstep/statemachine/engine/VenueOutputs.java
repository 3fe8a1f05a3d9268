package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.venue.MarginStatus;

/** The outputs about an account at its venue. Arguments are valid during the call only. */
public interface VenueOutputs {
    void leaseBookmark(Account account, Assets assets, boolean isRecovering);

    void leaseLeverage(Shard shard, MarginMode mode);

    void marginInfo(long sessionId, int shardId, MarginStatus status);
}
