package io.lockstep.gatewayingress.feed.live;

import java.util.Arrays;

/**
 * Bounds how often one exchange is connected to: it counts by address, and bans whoever does it too often. Shared by all
 * streams of a process.
 */
public final class ConnectPace {
    private final long[] latestNs;
    private final long intervalNs;
    private int next;

    /** @param most attempts in any interval */
    public ConnectPace(int most, long intervalNs) {
        this.latestNs = new long[most];
        this.intervalNs = intervalNs;
        Arrays.fill(latestNs, Long.MIN_VALUE);
    }

    /** Whether there may be an attempt now; if so it counts as made. */
    public boolean ask(long nowNs) {
        final long oldestNs = latestNs[next];
        // a clock that was set back must not keep us out for long
        if (oldestNs != Long.MIN_VALUE && nowNs - oldestNs < intervalNs && nowNs >= oldestNs) {
            return false;
        }
        latestNs[next] = nowNs;
        next = (next + 1) % latestNs.length;
        return true;
    }
}
