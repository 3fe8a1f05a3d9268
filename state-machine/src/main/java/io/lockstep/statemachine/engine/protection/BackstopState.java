package io.lockstep.statemachine.engine.protection;

/** The state of a position's stop at the venue. Responses carry the ordinal, so constants are added only at the end. */
public enum BackstopState {
    /** Backstops are off, or the position has no stop. */
    NONE,
    CONFIRMED,
    /** It covers only a part of the position. */
    PARTIAL,
    /** None is confirmed: it is in transit, or there is nothing that it could cover. */
    MISSING,
    /** None is confirmed, and the last one was rejected, cancelled by somebody else, or not sent. */
    FAILING
}
