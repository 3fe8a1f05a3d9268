package io.lockstep.statemachine.engine.protection;

/** The state of a position's stop. Responses carry the ordinal, so constants are added only at the end. */
public enum StopState {
    NONE("no stop is set"),
    ARMED("the stop waits for its price"),
    TRIGGERED("the position is being closed"),
    NO_PRICES("the market data is stale, so the stop cannot trigger"),
    NO_GATEWAY("no gateway holds the account's lease"),
    BELOW_MINIMUM("at its stop price the position is below the venue's minimum order"),
    REFUSED("the venue or a check rejects the stop's order, or a close"),
    KILLED("the kill switch blocks the stop"),
    CANCELLED("the stop was cancelled, or may have been lost in a restore, and has not been set again"),
    PARTIAL("the stops cover only a part of the position"),
    BLOCKED(
            "a close or a triggered stop waits for its limit price, or until the venue confirms an order or the position"),
    UNOWNED("the owner of recovered fills is unknown, so strategies are blocked: use command assign, or command close"),
    KILL_FILE("a gateway's kill file blocks the stop: delete the file, which lockstep status names");

    /** An alert waits this long, so that a failover or a single retry raises none. */
    public static final long ALERT_DELAY_NS = 3_000_000_000L;

    private final String meaning;

    StopState(String meaning) {
        this.meaning = meaning;
    }

    public String meaning() {
        return meaning;
    }

    /** Whether a stop was declared and cannot work, or may have been lost with the log. */
    public boolean isUnprotected() {
        return this != NONE && this != ARMED && this != TRIGGERED && this != PARTIAL;
    }
}
