package io.lockstep.process;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.lockstep.process.wake.ExecutorQueue;
import java.util.concurrent.TimeUnit;

/**
 * A media driver whose process may stand still: because its machine was paused, or a disk hung. Aeron closes for good what was
 * silent for ten seconds, which is right for clients that may have died. Here driver and clients are one process, so those that
 * are silent stood still together, and go on together.
 */
public final class PatientAeron {
    /** How long a process may stand still and keep its clients. After that each needs a new one. */
    public static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(1);

    static { // The clients that archive and cluster make for themselves know no other way. It must be set before any is
        // made.
        if (System.getProperty(CommonContext.DRIVER_TIMEOUT_PROP_NAME) == null) {
            System.setProperty(
                    CommonContext.DRIVER_TIMEOUT_PROP_NAME, Long.toString(TimeUnit.NANOSECONDS.toMillis(PATIENCE_NS)));
        }
    }

    /** Fits IPv6's minimum MTU, so clients' datagrams pass any tunnel unfragmented. Members have a setting instead. */
    private static final int PORTABLE_MTU = 1_216;

    /** Room for 8,192 counters. Aeron's default takes 40 MB of memory in every process. */
    private static final int COUNTER_VALUES_BYTES = 1 << 20;

    private PatientAeron() {}

    /** How such a driver is to be launched. */
    public static MediaDriver.Context driver() {
        return ExecutorQueue.install(new MediaDriver.Context())
                .epochClock(ProcessClock::epochMs)
                .mtuLength(PORTABLE_MTU)
                .counterValuesBufferLength(COUNTER_VALUES_BYTES)
                .clientLivenessTimeoutNs(PATIENCE_NS)
                .publicationUnblockTimeoutNs(2 * PATIENCE_NS);
    }
}
