package io.lockstep.history.download;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps the weight of the requests in any sliding window within a budget. */
public final class RateLimiter {
    private record Spent(long atMs, int weight) {}

    private final Clock clock;
    private final int budget;
    private final long windowMs;
    private final Deque<Spent> spent = new ArrayDeque<>();
    private int total;

    public RateLimiter(Clock clock, int budget, Duration window) {
        this.clock = clock;
        this.budget = budget;
        this.windowMs = window.toMillis();
    }

    /** Waits until a request of this weight is allowed, and counts it. */
    public void acquire(int weight) throws IOException {
        while (!spent.isEmpty() && total + weight > budget) {
            final Spent oldest = spent.remove();
            total -= oldest.weight();
            clock.pause(Math.clamp(oldest.atMs() + windowMs - clock.nowMs(), 0, windowMs));
        }
        spent.add(new Spent(clock.nowMs(), weight));
        total += weight;
    }
}
