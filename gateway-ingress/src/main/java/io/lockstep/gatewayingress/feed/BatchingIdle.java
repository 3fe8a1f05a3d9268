package io.lockstep.gatewayingress.feed;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Lets market data accumulate for a short interval while the feed is busy. A packet wakes every member and costs the cluster far more than
 * the inputs in it, so at high rates larger packets save most of its CPU time. A quiet feed sends each update at once.
 */
final class BatchingIdle implements IdleStrategy {
    static final int BUSY_INPUTS_PER_SECOND = 2_000;

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final IdleStrategy whenQuiet;
    private final long intervalNs;
    private long sampledNs;
    private long sampledInputs;
    private boolean isBusy;

    /** @param intervalNs 0 disables batching */
    BatchingIdle(IdleStrategy whenQuiet, long intervalNs) {
        this.whenQuiet = whenQuiet;
        this.intervalNs = intervalNs;
    }

    /** To be called about ten times a second, with the number of inputs so far. */
    void sample(long nowNs, long inputs) {
        isBusy = intervalNs > 0 && inputs - sampledInputs >= (nowNs - sampledNs) / (SECOND_NS / BUSY_INPUTS_PER_SECOND);
        sampledNs = nowNs;
        sampledInputs = inputs;
    }

    @Override
    public void idle(int workCount) {
        if (workCount == 0 && isBusy) {
            LockSupport.parkNanos(intervalNs);
            whenQuiet.idle(1); // it must go on polling its sockets
        } else {
            whenQuiet.idle(workCount);
        }
    }

    @Override
    public void idle() {
        whenQuiet.idle();
    }

    @Override
    public void reset() {
        whenQuiet.reset();
    }
}
