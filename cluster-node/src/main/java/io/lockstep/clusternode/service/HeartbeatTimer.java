package io.lockstep.clusternode.service;

import java.util.concurrent.TimeUnit;

/**
 * Schedules the single cluster timer, which advances time when there are no other inputs: when an engine timer is due, and a
 * few times a second.
 */
final class HeartbeatTimer {
    /** The timer's id. */
    static final long TIMER = 1;

    /** The timer stays as it is. */
    static final long NO_CHANGE = Long.MAX_VALUE;

    private static final long SHORTEST_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private boolean isRunning;
    private long plannedNs = NO_CHANGE;

    /** From now on time moves; called when the first client comes, and after a snapshot in which it moved. */
    void begin() {
        isRunning = true;
    }

    boolean isRunning() {
        return isRunning;
    }

    void fired() {
        plannedNs = NO_CHANGE;
    }

    /**
     * To be asked after each input. What is planned already only comes nearer.
     *
     * @param dueNs when the engine must be told the time
     * @return when the timer must fire, or {@link #NO_CHANGE}
     */
    long plan(long nowNs, long dueNs) {
        final long nextNs = Math.clamp(dueNs, nowNs + SHORTEST_NS, nowNs + LONGEST_NS);
        if (!isRunning || nextNs >= plannedNs) {
            return NO_CHANGE;
        }
        plannedNs = nextNs;
        return nextNs;
    }
}
