package io.lockstep.gatewayegress.outbox;

import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

/** The messages between a lease holder and the engine, apart from orders. */
public interface LeaseExtras {
    LeaseExtras NONE = new LeaseExtras() {};

    /** @param renew writes a renewal at once; the writer must have room for it */
    default void onLease(Runnable renew) {}

    /** The margin mode with which a shard's orders start under this lease. It precedes all of those orders. */
    default void onMarginMode(VenueShard shard, boolean isIsolated) {}

    /** Updates the status that {@link #describe} reports, and returns whether the engine needs it at once. */
    default boolean pollStatus(long nowNs) {
        return false;
    }

    default void describe(LeaseRequestEncoder request) {}

    /** The renewal's kill files must be written already. */
    default void describe(LeaseRenewEncoder renewal) {}

    /** Returns whether the message was for this account. */
    default boolean onMessage(long nowNs, MessageHeaderDecoder header, DirectBuffer buffer, int offset) {
        return false;
    }
}
