package io.lockstep.services;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** Polls for a condition that a server or another thread brings about. */
public final class Await {
    private static final long TIMEOUT_SECONDS = 90;

    private Await() {}

    public static void until(String description, Callable<Boolean> condition) throws Exception {
        until(description, Duration.ofMillis(20), condition);
    }

    /** For a condition that is expensive to check, such as the output of a command. */
    public static void until(String description, Duration interval, Callable<Boolean> condition) throws Exception {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!condition.call()) {
            if (System.nanoTime() > deadlineNs || Thread.currentThread().isInterrupted()) {
                throw new TimeoutException("timed out after " + TIMEOUT_SECONDS + " s waiting for " + description);
            }
            LockSupport.parkNanos(interval.toNanos());
        }
    }
}
