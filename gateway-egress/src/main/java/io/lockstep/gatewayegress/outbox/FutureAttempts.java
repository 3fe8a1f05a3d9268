package io.lockstep.gatewayegress.outbox;

import java.util.concurrent.TimeUnit;

/**
 * The rules for attempts from a leader whose clock is far ahead. A venue may accept one until its distant deadline, so its absence
 * could not be proven until then. Therefore no gateway sends it.
 */
public final class FutureAttempts {
    private static final long MAX_AHEAD_NS = TimeUnit.SECONDS.toNanos(30);

    /** Far more than the clocks of two gateways with venue sessions can differ. */
    private static final long MARGIN_NS = TimeUnit.SECONDS.toNanos(30);

    private FutureAttempts() {}

    public static boolean includes(long nowNs, PlaceRequest request) {
        return request.committedTimeNs() - nowNs > MAX_AHEAD_NS;
    }

    /** When the attempt of an earlier lease can no longer reach the venue. It is still looked up, because older builds send it. */
    static long deadlineNs(long nowNs, long committedNs, long deadlineNs) {
        return committedNs - nowNs > MAX_AHEAD_NS + MARGIN_NS ? nowNs + (deadlineNs - committedNs) : deadlineNs;
    }
}
