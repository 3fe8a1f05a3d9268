package io.lockstep.statemachine.engine.outbox;

/** What an order gateway is connected to, from the least to the most real. */
public enum VenueEnvironment {
    /** No gateway has reported it. */
    UNKNOWN,
    PAPER,
    TESTNET,
    LIVE
}
