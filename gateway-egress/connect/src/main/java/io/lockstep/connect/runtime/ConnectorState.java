package io.lockstep.connect.runtime;

import io.lockstep.connect.runtime.ConnectorStatus.Phase;
import io.lockstep.process.ProcessClock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connector reports its progress here, and checks here whether it must stop. Thread-safe. */
public final class ConnectorState {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectorState.class);

    private final String name;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private Phase phase = Phase.STARTING;
    private long position;
    private long logTimeNs;
    private long records;
    private long failures;
    private @Nullable String error;

    ConnectorState(String name) {
        this.name = name;
    }

    public boolean isRunning() {
        return stopped.getCount() > 0;
    }

    /** Waits for this long, or until the process stops. */
    public void pause(Duration duration) throws InterruptedException {
        stopped.await(duration.toNanos(), TimeUnit.NANOSECONDS);
    }

    public synchronized void onStandby() {
        if (phase != Phase.STANDBY) {
            LOG.info("{} is on standby until its server elects this instance", name);
        }
        phase = Phase.STANDBY;
        error = null;
    }

    /** The connector is no longer a standby, but has not read the log yet. */
    public synchronized void onElected() {
        if (phase == Phase.STANDBY) {
            phase = Phase.STARTING;
        }
    }

    /** The connector is active, and has durably processed the log up to this position and time. */
    public synchronized void onProgress(long newPosition, long newLogTimeNs, int newRecords) {
        if (phase != Phase.ACTIVE) {
            LOG.info("{} is active at log position {}", name, newPosition);
        }
        phase = Phase.ACTIVE;
        error = null;
        position = newPosition;
        logTimeNs = newLogTimeNs;
        records += newRecords;
    }

    /** Returns whether this is the first failure since the connector last worked. */
    synchronized boolean onFailure(String message) {
        final boolean isFirst = phase != Phase.RETRYING;
        if (!message.equals(error)) {
            LOG.warn("{} failed and will retry: {}", name, message);
        }
        phase = Phase.RETRYING;
        error = message;
        failures++;
        return isFirst;
    }

    void stop() {
        stopped.countDown();
    }

    synchronized ConnectorStatus status() {
        final long lagNs = phase == Phase.ACTIVE ? Math.max(0, ProcessClock.epochNs() - logTimeNs) : 0;
        return new ConnectorStatus(
                name, phase, position, TimeUnit.NANOSECONDS.toMillis(lagNs), records, failures, error);
    }
}
