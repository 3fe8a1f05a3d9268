package io.lockstep.statemachine.engine.protection;

import io.lockstep.statemachine.engine.RejectReason;

/** A leg of a hedged position on which no order can trade now, whatever its size. */
public record BlockedLeg(int ownerId, int shardId, RejectReason reason) {
    public boolean blocksForcedExit() {
        return reason != RejectReason.HALTED && reason != RejectReason.STALE_BOOK;
    }
}
