package io.lockstep.events;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Converts between the times in events and the engine's nanoseconds since 1970. */
public final class EpochNanos {
    private static final long PER_SECOND = 1_000_000_000;

    private EpochNanos() {}

    /** Returns 0 for null, as the log does for a missing time. */
    public static long of(@Nullable Instant time) {
        return time == null ? 0 : time.getEpochSecond() * PER_SECOND + time.getNano();
    }

    public static Instant toInstant(long timeNs) {
        return Instant.ofEpochSecond(0, timeNs);
    }
}
