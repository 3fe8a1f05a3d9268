package io.lockstep.simulation.world;

/** The only causes for which a rule for stops is suspended. The rule must hold again within a deadline after the cause has ended. */
public enum Exemption {
    KILL("a kill suspends exits", 10),
    KILL_FILE("a kill file blocks orders", 10),
    NO_GATEWAY("no gateway holds the lease", 10),
    NO_PRICES("the market data is stale", 10),
    UNCONFIRMED("the venue has not confirmed the position after a restore or a difference", 10),
    AWAITS_VENUE("the venue has not answered a request for which the exit must wait", 2),
    FAILED_ATTEMPT("an exit was rejected, not sent or not filled", 10),
    FAILED_TARGET("a take-profit was rejected, not sent or not filled", 66),
    BELOW_MINIMUM("the quantity is below the venue's minimum order", 10),
    LIMIT_PASSED("the market has passed a stop's limit price", 10),
    BACKSTOP_FAILED("a backstop was rejected, not sent or ended by the venue", 34),
    BACKSTOP_CANCELLED_OUTSIDE("a spot backstop was cancelled at the exchange", 302),
    BACKSTOP_PASSED("the market has passed the backstop's price", 2),
    BACKSTOP_REPLACED_BY_EXIT("an exit that can execute has replaced the backstop", 2),
    BACKSTOP_OFFSET("another owner offsets the position, or a limit order offers its coins", 2),
    BACKSTOP_OWNERS("other owners have all the backstops that the limit permits", 2),
    SOLE_HOLDER("a backstop exceeds a derivative position of one owner, to which the venue limits it", 2),
    SOLD_COINS("the stop of a bracket or a tick strategy buys back coins of the wallet, and has no backstop", 2),
    OVERTAKEN(
            "an exit was at the venue when its position or its quantity was reduced, or an outside trade added to it",
            0),
    REDUCED_WHILE_CLOSING("a trade was divided among owners while one of them was closing", 0),
    STOP_REPLACED("a backstop, a signal exit or an assignment has taken the quantity by which a stop shrinks", 0),
    OUT_OF_ORDER("a trade may have closed a fill that was reported after it", 0),
    RECOVERED_EXCESS("a lost exit traded more than its owner holds in the restored log, or unowned coins", 0),
    RECOVERED_SUSPENSE("a lost spot sale may have taken the suspense account's coins, or the operator's own", 0),
    DUST("a trade or a level raise divided remainders of less than a step among owners", 0),
    EARLIER_LEVEL("the behaviour level has not been raised yet", 0);

    private final String cause;
    private final int deadlineSeconds;

    Exemption(String cause, int deadlineSeconds) {
        this.cause = cause;
        this.deadlineSeconds = deadlineSeconds;
    }

    public long deadlineNs() {
        return deadlineSeconds * VirtualTime.SECOND;
    }

    /** Whether the cause can remain after all faults have been healed. */
    public boolean outlastsFaults() {
        return switch (this) {
            case BELOW_MINIMUM,
                    LIMIT_PASSED,
                    BACKSTOP_CANCELLED_OUTSIDE,
                    BACKSTOP_PASSED,
                    BACKSTOP_OFFSET,
                    BACKSTOP_OWNERS,
                    SOLE_HOLDER,
                    SOLD_COINS -> true;
            default -> false;
        };
    }

    public String text() {
        return name() + ": " + cause + " (deadline: " + deadlineSeconds + " s later)";
    }
}
