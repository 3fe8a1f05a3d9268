package io.lockstep.statemachine.engine.order;

/** What an order is for. It is decided when the order is accepted. Snapshots store the ordinal in three bits. */
public enum OrderRole {
    /** A backstop, or an order of behaviour levels 1 to 8. */
    UNSPECIFIED,
    /** A plain order, which may open, reduce or reverse a position. */
    ENTRY,
    /** The entry of a bracket, or of an OTO with a stop. */
    PROTECTED_ENTRY,
    /** A stop, take-profit or OCO without a position. It becomes an exit when its owner gets one. */
    CONDITIONAL_ENTRY,
    /** A plain order that cannot exceed its owner's position. Its sender decides about retries. */
    REDUCTION,
    STOP,
    TARGET,
    /** A market order that is retried like a triggered stop. */
    CLOSE;

    /** Whether the order survives halts, and only the reconciler sends it. */
    public boolean isExit() {
        return this == STOP || this == TARGET || this == CLOSE;
    }

    public boolean reduces() {
        return this == REDUCTION || isExit();
    }

    /** Whether a change of the position can affect the order. */
    boolean followsPosition() {
        return this == CONDITIONAL_ENTRY || reduces();
    }
}
