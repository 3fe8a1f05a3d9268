package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.RejectReason;

/**
 * Why an attempt never reached the venue. A gateway reports the cause's code in place of a venue's error code; venues' codes are
 * negative.
 */
public enum NotSentCause {
    UNKNOWN(0, "the gateway reported no cause"),
    OVER_BUDGET(1, "the venue's rate limit was nearly used up"),
    THROTTLED(2, "the venue had asked the gateway to back off"),
    DISCONNECTED(10, "the gateway had no connection to the venue"),
    DEADLINE_PASSED(11, "it reached the gateway after its deadline (place-within)"),
    LEASE_CHANGED(12, "the gateway lost its lease or restarted before sending it"),
    SHUTDOWN(13, "the gateway was shutting down"),
    ABSENT(14, "its outcome was in doubt, and the venue has no record of it"),
    NOT_READY(15, "the gateway had not yet loaded the instrument"),
    KILL_FILE(16, "a kill file stopped it"),
    GATE_CLOSED(17, "the gateway's last check was breached"),
    EXITS_ONLY(18, "the gateway sent only exits: its disk was nearly full, or account data was unreadable"),
    FIRM_BUDGET(19, "the gateway found the firm's budget expired or used up"),
    FUNDS(20, "the venue reports too little available balance; other orders there may lock it"),
    BACKSTOP(21, "the engine withdrew it while it waited for the cancellation of a backstop");

    private static final NotSentCause[] ALL = values();

    private final int code;
    private final String meaning;

    NotSentCause(int code, String meaning) {
        this.code = code;
        this.meaning = meaning;
    }

    /** {@link #UNKNOWN} for a code that this build does not define. */
    public static NotSentCause of(int code) {
        for (NotSentCause cause : ALL) {
            if (cause.code == code) {
                return cause;
            }
        }
        return UNKNOWN;
    }

    public int code() {
        return code;
    }

    public String meaning() {
        return meaning;
    }

    /** Whether a later attempt can succeed without an operator's action. */
    boolean isTransient() {
        return reason() != RejectReason.GATEWAY_BLOCKED && this != FUNDS;
    }

    /** The reason of an order that waits or ends for this cause. */
    public RejectReason reason() {
        return switch (this) {
            case UNKNOWN -> RejectReason.NONE;
            case OVER_BUDGET, THROTTLED -> RejectReason.VENUE_RATE_LIMIT;
            case DISCONNECTED, ABSENT -> RejectReason.VENUE_UNREACHABLE;
            case DEADLINE_PASSED, BACKSTOP -> RejectReason.SEND_DEADLINE;
            case LEASE_CHANGED, SHUTDOWN, NOT_READY -> RejectReason.GATEWAY_FAILOVER;
            case KILL_FILE, GATE_CLOSED, EXITS_ONLY -> RejectReason.GATEWAY_BLOCKED;
            case FUNDS -> RejectReason.BALANCE;
            case FIRM_BUDGET -> RejectReason.FIRM_EXPOSURE;
        };
    }
}
