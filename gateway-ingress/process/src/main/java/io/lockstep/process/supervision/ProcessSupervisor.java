package io.lockstep.process.supervision;

import java.time.Duration;

/** Keeps at most one process running, and restarts it with exponential back-off. It has no clock or thread. */
public final class ProcessSupervisor {
    public static final Duration FIRST_DELAY = Duration.ofSeconds(1);

    /** Starts and watches one process at a time. No method blocks. */
    public interface Child {
        /** A start that fails counts as an exit. */
        void start();

        boolean isAlive();

        /** Whether the last exit lengthens the back-off. */
        default boolean hasCrashed() {
            return true;
        }

        /** @param delay until the next start, if the process is still wanted then */
        void onExit(Duration delay);
    }

    private final Child child;
    private final long maxDelayNs;
    private boolean isStarted;

    /** When the process was started, or when it ended. */
    private long sinceNs;

    private long delayNs;

    /** @param maxDelay the longest back-off. A process that has run for this long resets it */
    public ProcessSupervisor(Child child, Duration maxDelay) {
        this.child = child;
        maxDelayNs = maxDelay.toNanos();
    }

    /** Adopts a process that is already running, and reports an exit. */
    public void watch(long nowNs) {
        if (child.isAlive() == isStarted) {
            return;
        }
        final boolean wasStable = nowNs - sinceNs >= maxDelayNs;
        isStarted = !isStarted;
        sinceNs = nowNs;
        if (!isStarted) {
            delayNs = Math.clamp(wasStable || !child.hasCrashed() ? 0 : 2 * delayNs, FIRST_DELAY.toNanos(), maxDelayNs);
            child.onExit(Duration.ofNanos(delayNs));
        }
    }

    /** Starts the process, unless it is running or its back-off has not passed. */
    public void startIfDue(long nowNs) {
        if (!isStarted && (delayNs == 0 || nowNs - sinceNs >= delayNs)) {
            isStarted = true;
            sinceNs = nowNs;
            child.start();
        }
    }

    public void resetBackOff() {
        delayNs = 0;
    }
}
