package io.lockstep.venue.exchange.request;

import java.util.SplittableRandom;

/**
 * How long requests travel to the matching engine and answers back, on the monotonic clock. Jitter is drawn evenly from
 * zero to its bound, from one seeded generator.
 */
public final class Latency {
    /**
     * The bounds.
     *
     * @param entryNs from the socket to the matching engine, at least
     * @param entryJitterNs and up to this much more
     * @param responseNs from the matching engine to the socket, at least
     * @param responseJitterNs and up to this much more
     */
    public record Bounds(long entryNs, long entryJitterNs, long responseNs, long responseJitterNs) {
        public static final Bounds NONE = new Bounds(0, 0, 0, 0);

        public Bounds {
            if (entryNs < 0 || entryJitterNs < 0 || responseNs < 0 || responseJitterNs < 0) {
                throw new IllegalArgumentException("latency settings must not be negative");
            }
        }
    }

    private final Bounds bounds;
    private final SplittableRandom random;
    private boolean isSuspended;

    public Latency(Bounds bounds, long seed) {
        this.bounds = bounds;
        random = new SplittableRandom(seed);
    }

    /** While suspended, requests and answers take no time. A backtest uses this within a candle, where time does not pass. */
    public void suspend(boolean suspended) {
        isSuspended = suspended;
    }

    public boolean isSuspended() {
        return isSuspended;
    }

    public long maxRoundTripNs() {
        return bounds.entryNs + bounds.entryJitterNs + bounds.responseNs + bounds.responseJitterNs;
    }

    /** When a request that arrives now takes effect. */
    public long entryAt(Lane lane, long monotonicNs) {
        if (isSuspended) {
            return monotonicNs;
        }
        lane.lastEntryNs =
                Math.max(lane.lastEntryNs, monotonicNs + bounds.entryNs + random.nextLong(bounds.entryJitterNs + 1));
        return lane.lastEntryNs;
    }

    /** When an answer that is given now arrives. */
    public long responseAt(Lane lane, long monotonicNs) {
        if (isSuspended) {
            return monotonicNs;
        }
        lane.lastResponseNs = Math.max(
                lane.lastResponseNs, monotonicNs + bounds.responseNs + random.nextLong(bounds.responseJitterNs + 1));
        return lane.lastResponseNs;
    }
}
