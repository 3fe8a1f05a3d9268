package io.lockstep.venue.exchange.common;

import java.util.concurrent.TimeUnit;

/**
 * The venue's two clocks, as last set by its caller. Latencies use the monotonic clock; dates and receive windows use the wall
 * clock, which may step.
 */
public final class VenueTime {
    private long monotonicNs;
    private long epochNs;

    public VenueTime(long monotonicNs, long epochNs) {
        this.monotonicNs = monotonicNs;
        this.epochNs = epochNs;
    }

    public void advance(long newMonotonicNs, long newEpochNs) {
        monotonicNs = Math.max(monotonicNs, newMonotonicNs);
        epochNs = newEpochNs;
    }

    public long monotonicNs() {
        return monotonicNs;
    }

    public long epochNs() {
        return epochNs;
    }

    public long epochMs() {
        return toMs(epochNs);
    }

    public static long toMs(long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }
}
