package io.lockstep.gatewayegress.venue.protocol;

import java.util.Arrays;

/** A sliding-window rate limit of one REST endpoint, which applies in addition to the session's {@link RequestBudget}. */
public final class EndpointLimit {
    private final long windowNs;

    /** The times of the most recent requests, as a ring that starts at {@link #oldest}. */
    private final long[] sentNs;

    private int oldest;

    /** Allows {@code requests} in any period of {@code windowNs}. */
    public EndpointLimit(int requests, long windowNs) {
        this.windowNs = windowNs;
        sentNs = new long[requests];
        Arrays.fill(sentNs, Long.MIN_VALUE / 2);
    }

    /** A clock that was set back by more than the window does not block the endpoint. */
    boolean allows(long nowNs) {
        return Math.abs(nowNs - sentNs[oldest]) >= windowNs;
    }

    void count(long nowNs) {
        sentNs[oldest] = nowNs;
        oldest = (oldest + 1) % sentNs.length;
    }
}
