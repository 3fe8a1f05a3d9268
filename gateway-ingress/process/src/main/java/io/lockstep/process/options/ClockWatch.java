package io.lockstep.process.options;

import io.lockstep.process.ProcessClock;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Ends a process whose clock no longer agrees with the machine's, so that its supervisor restarts it. That happens when the clock is set
 * after a boot, or the machine was suspended. A step that is undone within a minute has no effect.
 */
final class ClockWatch {
    static final int CHECKS = 12;

    private static final long INTERVAL_SECONDS = 5;
    private static final long MAX_OFFSET_MS = 400;
    private static final int FAILED = 3;

    private int wrongChecks;

    static void start() {
        final ClockWatch watch = new ClockWatch();
        final var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("clock-watch").factory())
                .scheduleWithFixedDelay(
                        () -> {
                            final long offsetMs = ProcessClock.epochMs() - System.currentTimeMillis();
                            if (watch.mustRestart(offsetMs)) {
                                LoggerFactory.getLogger(ClockWatch.class)
                                        .error(
                                                "this process's clock differs from the machine's by {} ms: exiting, to be restarted",
                                                offsetMs);
                                System.exit(FAILED);
                            }
                        },
                        INTERVAL_SECONDS,
                        INTERVAL_SECONDS,
                        TimeUnit.SECONDS);
    }

    boolean mustRestart(long offsetMs) {
        wrongChecks = Math.abs(offsetMs) > MAX_OFFSET_MS ? wrongChecks + 1 : 0;
        return wrongChecks >= CHECKS;
    }
}
