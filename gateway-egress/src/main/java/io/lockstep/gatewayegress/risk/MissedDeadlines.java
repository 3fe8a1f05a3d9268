package io.lockstep.gatewayegress.risk;

import java.util.concurrent.TimeUnit;

/** Detects that every order of an account misses its deadline, as under a leader with a wrong clock. */
public final class MissedDeadlines {
    private static final int MIN_COUNT = 3;

    /** The backlog after a failover or a pause arrives at once, and is no lasting problem. */
    private static final long MIN_DURATION_NS = TimeUnit.SECONDS.toNanos(5);

    /** Without a further order, nothing shows that the cause has ended. */
    private static final long MAX_AGE_NS = TimeUnit.MINUTES.toNanos(1);

    private long count;
    private long firstNs;
    private long latestNs;

    void onOrder(long nowNs, boolean isMissed) {
        if (!isMissed || nowNs - latestNs > MAX_AGE_NS) {
            count = 0;
        }
        if (isMissed) {
            firstNs = count++ == 0 ? nowNs : firstNs;
            latestNs = nowNs;
        }
    }

    /** Empty if there is none. */
    public String problem(long nowNs) {
        return count >= MIN_COUNT && latestNs - firstNs >= MIN_DURATION_NS && nowNs - latestNs <= MAX_AGE_NS
                ? "orders, including stops, keep missing their deadline (place-within). Correct the clock of the leader's machine, or reduce its load"
                : "";
    }
}
