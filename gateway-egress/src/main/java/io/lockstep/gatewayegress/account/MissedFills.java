package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Detects a stream that answers pings but delivers no fills. Each entry would then get its stop only after the next query. */
final class MissedFills {
    /** A query can overtake the stream. */
    private static final long STREAM_DELAY_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long NEVER = Long.MAX_VALUE;

    private long sinceNs;
    private @Nullable AttemptId first;
    private long silentFromNs = NEVER;

    /** The stream has worked at this time, or was not expected to. */
    void reset(long timeNs) {
        sinceNs = Math.max(sinceNs, timeNs);
        first = null;
        silentFromNs = NEVER;
    }

    /** The fills of one order may be a single lost event, which is not worth a reconnection. */
    void onQueried(long nowNs, AttemptId id, long venueTimeNs) {
        if (id.orderId() == 0 || venueTimeNs <= sinceNs) {
            return;
        }
        if (first == null) {
            first = id;
        } else if (!first.equals(id)) {
            silentFromNs = Math.min(silentFromNs, nowNs + STREAM_DELAY_NS);
        }
    }

    boolean isStreamSilent(long nowNs) {
        return nowNs >= silentFromNs;
    }
}
