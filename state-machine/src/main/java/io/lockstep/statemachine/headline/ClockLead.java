package io.lockstep.statemachine.headline;

/** The warning that the engine's time is ahead of the leader's clock. */
public final class ClockLead {
    public static final String TITLE = "The engine's time is ahead of the leader's clock";

    private static final long SECOND_NS = 1_000_000_000L;

    private ClockLead() {}

    public static String advice(long aheadNs) {
        return "The lead is " + Math.ceilDiv(aheadNs, SECOND_NS)
                + " s. Until it is gone, the engine's time runs at half speed, so bars and timeouts last twice as long. Check the members' clocks: ops/runbooks/no-orders.md#a-wrong-clock";
    }
}
