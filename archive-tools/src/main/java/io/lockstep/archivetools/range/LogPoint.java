package io.lockstep.archivetools.range;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** A place in a log as an operator names it. {@link LogPointParser} reads one. */
public sealed interface LogPoint {
    /** Just behind an entry. */
    record Position(long position) implements LogPoint {}

    /** So long before the log's end. */
    record Ago(Duration time) implements LogPoint {}

    /**
     * A time, which lasts as long as its last part: 07:35 is a minute, 2026-11-21 is a day.
     *
     * @param day null where it is the log that tells it
     */
    record Time(@Nullable LocalDate day, LocalTime time, ZoneId zone, Duration length) implements LogPoint {
        /** Where it begins, on its own day or else on this one. */
        public Instant begin(LocalDate otherDay) {
            return (day == null ? otherDay : day).atTime(time).atZone(zone).toInstant();
        }
    }
}
