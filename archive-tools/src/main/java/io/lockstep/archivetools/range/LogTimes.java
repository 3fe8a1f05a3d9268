package io.lockstep.archivetools.range;

import io.lockstep.archivetools.history.History;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/** Moments as places in a log. */
public final class LogTimes {
    private LogTimes() {}

    /** Just behind the last entry before a moment; 0 where there is none. */
    public static long before(Instant moment, History history) throws IOException {
        final OffsetDateTime time = moment.atOffset(ZoneOffset.UTC);
        final LogPoint point =
                new LogPoint.Time(time.toLocalDate(), time.toLocalTime(), ZoneOffset.UTC, Duration.ofNanos(1));
        return LogRange.find(point, null, history.archive(), history.end()).from();
    }
}
