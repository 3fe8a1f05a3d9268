package io.lockstep.process;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Shows other threads that one goes round. */
public final class Pulse {
    /** No round of any process takes so long. */
    public static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(30);

    private final AtomicLong lastNs = new AtomicLong(ProcessClock.epochNs());

    /** @param nowNs by the {@link ProcessClock} */
    public void beat(long nowNs) {
        lastNs.setRelease(nowNs);
    }

    public boolean isFelt() {
        return ProcessClock.epochNs() - lastNs.get() < LIMIT_NS;
    }
}
