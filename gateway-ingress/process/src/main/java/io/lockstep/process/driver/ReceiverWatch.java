package io.lockstep.process.driver;

import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2LongHashMap;

/**
 * Makes Aeron resolve a silent receiver's host name every second. Aeron waits five seconds between lookups, and has no setting for
 * that, so its resolution check is given a clock that runs ahead while a receiver is silent.
 */
final class ReceiverWatch {
    /** Receivers send a status message at least every 200 ms. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long AERON_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final Long2LongHashMap lastStatusNs = new Long2LongHashMap(Long.MIN_VALUE);
    private long aheadNs;

    void onStatus(long receiverId, long nowNs) {
        lastStatusNs.put(receiverId, nowNs);
    }

    /** The time to pass to the resolution check. It advances by more than Aeron's timeout with each call while a receiver is missing. */
    long resolutionTimeNs(long nowNs, int expectedReceivers) {
        for (var times = lastStatusNs.values().iterator(); times.hasNext(); ) {
            if (nowNs - times.nextValue() > SILENT_NS) {
                times.remove();
            }
        }
        if (lastStatusNs.size() >= expectedReceivers) {
            return nowNs;
        }
        aheadNs += AERON_TIMEOUT_NS;
        return nowNs + aheadNs;
    }
}
