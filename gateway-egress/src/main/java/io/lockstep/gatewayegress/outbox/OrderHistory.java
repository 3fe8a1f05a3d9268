package io.lockstep.gatewayegress.outbox;

import io.lockstep.codecs.log.LeaseRequestEncoder;

/** A gateway's evidence of earlier orders, which the engine compares with the log before it grants a lease. */
public interface OrderHistory {
    /** Reports nothing. */
    OrderHistory NONE = new OrderHistory() {};

    /** Adds what the gateway has sent, and what it has found at the venue, to a lease request. */
    default void describe(LeaseRequestEncoder request) {}

    /** Precedes a lease: no order of the log with a higher id was sent before it. */
    default void onOrderIds(long epoch, long highestOrderId) {}

    /** Whether it has found an order that the log lacks, so that the lease must be requested again. */
    default boolean isUnreported() {
        return false;
    }

    /** The lease has lapsed: what was found under it may have been sent by a successor, and proves nothing. */
    default void discardFindings() {}
}
