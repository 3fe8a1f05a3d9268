package io.lockstep.clusternode.monitoring;

import io.aeron.cluster.service.Cluster;
import io.lockstep.clusternode.NodeState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a member whose engine stalls while the log advances, or that leads a log which has stalled. Aeron's heartbeats continue in
 * both cases, so the member would otherwise remain leader forever.
 */
public final class EngineWatchdog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EngineWatchdog.class);
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final NodeState state;
    private final NodeCounters counters;
    private final long stallTimeoutNs;
    private final Runnable onStall;
    private final Thread thread;
    private volatile boolean running = true;
    private volatile boolean stalled;

    public EngineWatchdog(NodeState state, NodeCounters counters, long stallTimeoutNs, Runnable onStall) {
        this.state = state;
        this.counters = counters;
        this.stallTimeoutNs = stallTimeoutNs;
        this.onStall = onStall;
        thread = new Thread(this::watch, "health");
        thread.setDaemon(true);
        thread.start();
    }

    /** False if a restart would help: the engine has failed or hangs, or this member leads a log that does not grow. */
    public boolean isAlive() {
        return !stalled && state.failure() == null && !state.isTerminated();
    }

    /** Whether its member takes part, too. */
    public boolean isHealthy() {
        return isAlive() && counters.takesPart();
    }

    private void watch() {
        final StallDetector standstill = new StallDetector(System.nanoTime());
        final StallDetector logStandstill = new StallDetector(System.nanoTime());
        while (running && !stalled) {
            LockSupport.parkNanos(PERIOD_NS);
            watchLog(logStandstill);
            final long position = state.reached();
            final boolean isBehind = counters.commitPosition() > position && !counters.waitsForOthers();
            if (!isBehind && counters.takesPart()) {
                state.caughtUp();
            }
            if (standstill.lastsNs(System.nanoTime(), position, isBehind) > stallTimeoutNs && running) {
                stalled = true;
                LOG.error(
                        "the engine has processed nothing after position {} although the log grows: stopping",
                        position);
                onStall.run();
            }
        }
    }

    /** Timer entries make a healthy log grow ten times a second. */
    private void watchLog(StallDetector standstill) {
        final long position = counters.commitPosition();
        final boolean isLeader = state.role() == Cluster.Role.LEADER && counters.takesPart();
        final boolean isStalled = standstill.lastsNs(System.nanoTime(), position, isLeader) > stallTimeoutNs;
        if (isStalled && running) {
            stalled = true;
            LOG.error(
                    "this member leads, but has committed nothing after position {} for {} ms: stopping, so that the others elect a leader. Check the members' disks and network",
                    position,
                    TimeUnit.NANOSECONDS.toMillis(stallTimeoutNs));
            onStall.run();
        }
    }

    @Override
    public void close() {
        running = false;
        LockSupport.unpark(thread);
        CloseHelper.quietClose(() -> thread.join(TimeUnit.SECONDS.toMillis(2)));
    }
}
