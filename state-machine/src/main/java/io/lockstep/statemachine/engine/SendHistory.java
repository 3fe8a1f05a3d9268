package io.lockstep.statemachine.engine;

/** What a gateway reports about earlier orders when it requests a lease. */
public interface SendHistory {
    /** Identifies the send journal; not positive if the gateway reports nothing. */
    long journalSinceNs();

    /** 0 if the journal is empty. */
    long highestSentOrderId();

    long lastSentOrderId();

    int lastSentAttempt();

    /** An id at the venue that the engine had not issued when it granted the previous lease; 0 is none. */
    long unissuedOrderId();
}
