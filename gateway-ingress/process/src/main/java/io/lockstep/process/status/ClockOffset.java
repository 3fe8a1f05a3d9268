package io.lockstep.process.status;

import io.lockstep.process.HostPort;
import io.lockstep.process.ProcessClock;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Bounds on how far another process's clock is ahead of this one's. A slow response widens them, so it cannot look like a wrong clock. */
public record ClockOffset(long minMs, long maxMs) {
    /** Half of the shortest usual {@code place-within}. A gateway accepts the same difference from its venue. */
    public static final long TOLERANCE_MS = 500;

    public static final ClockOffset OWN = new ClockOffset(0, 0);

    private static final int MAX_SAMPLES = 3;
    private static final long PRECISE_MS = 20;

    /** Empty if the process does not respond. */
    public static Optional<ClockOffset> measure(StatusClient http, HostPort address) {
        Optional<ClockOffset> bounds = Optional.empty();
        for (int i = 0; i < MAX_SAMPLES; i++) {
            final long beforeMs = ProcessClock.epochMs();
            final Optional<String> page = http.page(address, ProcessInfo.ROUTE);
            final long afterMs = ProcessClock.epochMs();
            final long remoteMs = page.flatMap(json -> StatusJson.read(json, ProcessInfo.class))
                    .map(info -> TimeUnit.MICROSECONDS.toMillis(info.timeMicros()))
                    .orElse(0L);
            if (remoteMs == 0) {
                break;
            }
            final ClockOffset sample = new ClockOffset(remoteMs - afterMs, remoteMs - beforeMs);
            bounds = Optional.of(bounds.map(sample::intersect).orElse(sample));
            if (afterMs - beforeMs <= PRECISE_MS) {
                break;
            }
        }
        return bounds;
    }

    private ClockOffset intersect(ClockOffset other) {
        return new ClockOffset(Math.max(minMs, other.minMs), Math.min(maxMs, other.maxMs));
    }

    /** How far this clock is certainly ahead of the other; negative if it is behind. The measuring process's own clock cancels out. */
    public long aheadOfMs(ClockOffset other) {
        return Math.max(minMs - other.maxMs, Math.min(0, maxMs - other.minMs));
    }

    public boolean differsFrom(ClockOffset other) {
        return Math.abs(aheadOfMs(other)) >= TOLERANCE_MS;
    }

    /** For example "700 ms behind". */
    public String describe(ClockOffset other) {
        final long aheadMs = aheadOfMs(other);
        return Math.abs(aheadMs) + " ms " + (aheadMs > 0 ? "ahead of" : "behind");
    }
}
