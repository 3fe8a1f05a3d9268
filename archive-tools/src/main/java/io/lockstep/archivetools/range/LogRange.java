package io.lockstep.archivetools.range;

import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.log.EntryListener;
import io.lockstep.archivetools.log.LogFrames;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.archivetools.log.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a log: what an operator has named, as positions.
 *
 * @param from behind this one
 * @param to up to this one, and with it
 */
public record LogRange(long from, long to) {
    /**
     * Finds it. A time is meant with all that it lasts: to 07:35 is to the end of that minute.
     *
     * @param from null is the log's beginning
     * @param to null is its end
     * @param end up to where the log can be read
     */
    public static LogRange find(@Nullable LogPoint from, @Nullable LogPoint to, Path archive, long end)
            throws IOException {
        final long fromPosition = from instanceof LogPoint.Position position ? position.position() : 0;
        final long toPosition = to instanceof LogPoint.Position position ? Math.min(position.position(), end) : end;
        if (isPosition(from) && isPosition(to)) {
            return new LogRange(fromPosition, toPosition);
        }
        final Instant last = Times.read(archive, end, Instant.MAX, Instant.MAX).latest;
        final Instant begin = switch (from) {
            case LogPoint.Time time -> lastBegin(time, last);
            case LogPoint.Ago ago -> last.minus(ago.time());
            case LogPoint.Position _ -> Instant.MIN;
            case null -> Instant.MIN;
        };
        final Instant finish = switch (to) {
            case LogPoint.Time time -> end(time, begin, last, archive);
            case LogPoint.Ago ago -> last.minus(ago.time());
            case LogPoint.Position _ -> Instant.MAX;
            case null -> Instant.MAX;
        };
        final Times times = Times.read(archive, end, begin, finish);
        return new LogRange(
                Math.max(fromPosition, times.beforeBegin),
                times.latest.isBefore(finish) ? toPosition : times.beforeFinish);
    }

    /** With all that the log has of the days, in UTC, on which it begins and ends. */
    public LogRange wholeDays(Path archive, long end) throws IOException {
        return from >= to
                ? this
                : find(
                        from == 0 ? null : day(Times.at(archive, from + 1)),
                        to >= end ? null : day(Times.at(archive, to)),
                        archive,
                        end);
    }

    private static LogPoint day(Instant instant) {
        return new LogPoint.Time(
                LocalDate.ofInstant(instant, ZoneOffset.UTC), LocalTime.MIDNIGHT, ZoneOffset.UTC, Duration.ofDays(1));
    }

    /**
     * Finds one place: just behind the last entry before a time. On the day on which the log begins, nothing is before it.
     *
     * @throws IllegalArgumentException where the log does not go so far, or begins later
     */
    public static long at(LogPoint point, Path archive, long end) throws IOException {
        if (point instanceof LogPoint.Position position) {
            return position.position();
        }
        final Instant last = Times.read(archive, end, Instant.MAX, Instant.MAX).latest;
        if (point instanceof LogPoint.Time time && time.begin(day(time, last)).isAfter(last) && time.day() != null) {
            throw new IllegalArgumentException("the time is after the log's last entry, at " + last);
        }
        final long position = find(point, null, archive, end).from;
        final Instant first = Times.first(archive);
        if (position == 0
                && point instanceof LogPoint.Time time
                && time.begin(day(time, last)).plus(Duration.ofDays(1)).isBefore(first)) {
            throw new IllegalArgumentException("the time is before the log's first entry, at " + first);
        }
        return position;
    }

    /** Or nothing, which is the beginning or the end. */
    private static boolean isPosition(@Nullable LogPoint point) {
        return point == null || point instanceof LogPoint.Position;
    }

    private static LocalDate day(LogPoint.Time time, Instant instant) {
        return LocalDate.ofInstant(instant, time.zone());
    }

    /** A time alone is the last such time that the log has come to. */
    private static Instant lastBegin(LogPoint.Time time, Instant last) {
        final Instant onLastDay = time.begin(day(time, last));
        return onLastDay.isAfter(last) ? time.begin(day(time, last).minusDays(1)) : onLastDay;
    }

    /**
     * A time alone is the next one behind the beginning; where that is not named, the last one that the log has come to, or has yet to
     * come to where there was none.
     */
    private static Instant end(LogPoint.Time time, Instant begin, Instant last, Path archive) throws IOException {
        if (begin.equals(Instant.MIN)) {
            final Instant finish = lastBegin(time, last).plus(time.length());
            return finish.isBefore(Times.first(archive))
                    ? time.begin(day(time, last)).plus(time.length())
                    : finish;
        }
        final Instant onSameDay = time.begin(day(time, begin)).plus(time.length());
        return onSameDay.isAfter(begin)
                ? onSameDay
                : time.begin(day(time, begin).plusDays(1)).plus(time.length());
    }

    /** Looks for times. They are the leaders' clocks: where a new leader's is behind, the latest one counts, as in the engine. */
    private static final class Times extends EntryListener {
        private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(1);
        private static final long STRIDE = 1 << 24;
        private static final long PROBE = 1 << 12;

        private final Instant begin;
        private final Instant finish;
        private Instant latest = Instant.EPOCH;
        private long beforeBegin;
        private long beforeFinish;

        private Times(Instant begin, Instant finish) {
            this.begin = begin;
            this.finish = finish;
        }

        /**
         * Reads what is needed to find both; up to the end, or to what is damaged there, which is told when that is printed.
         *
         * @param finish MAX where only the beginning is looked for
         */
        static Times read(Path archive, long end, Instant begin, Instant finish) throws IOException {
            final Times times = new Times(begin, finish);
            final Instant first = begin.equals(Instant.MIN) ? finish : begin;
            final Instant last = finish.equals(Instant.MAX) ? begin : finish;
            final List<SegmentFiles.Segment> log = SegmentFiles.find(archive);
            final LogReader reader = LogReader.behind(start(log, first), log, false);
            final LogFrames frames = new LogFrames(times);
            try {
                boolean isMore = true;
                while (isMore && times.latest.isBefore(last) && reader.position() < end) {
                    isMore = reader.read(Math.min(end, reader.position() + STRIDE), frames);
                }
            } catch (DamagedLogException _) {
                // as far as it can be read
            }
            return times;
        }

        /** When the first entry was written that ends at a position or behind it; where there is none, the last one. */
        static Instant at(Path archive, long position) throws IOException {
            final Times times = new Times(Instant.MAX, Instant.MAX);
            final List<SegmentFiles.Segment> log = SegmentFiles.find(archive);
            final LogReader reader = LogReader.behind(segmentBefore(position, log), log, false);
            final LogFrames frames = new LogFrames(times);
            try {
                boolean isMore = true;
                while (isMore && times.beforeBegin < position) {
                    isMore = reader.read(Math.max(position, reader.position() + 1), frames);
                }
            } catch (DamagedLogException _) {
                // as far as it can be read
            }
            return times.latest;
        }

        private static long segmentBefore(long position, List<SegmentFiles.Segment> log) {
            return log.stream()
                    .mapToLong(SegmentFiles.Segment::begin)
                    .filter(begin -> begin < position)
                    .max()
                    .orElse(log.getFirst().begin());
        }

        /** When the log begins. */
        static Instant first(Path archive) throws IOException {
            return first(SegmentFiles.find(archive), 0);
        }

        /** When the first entry of a file was written; the epoch where that cannot be read. */
        private static Instant first(List<SegmentFiles.Segment> log, int file) throws IOException {
            final Times first = new Times(Instant.MAX, Instant.MAX);
            final LogFrames frames = new LogFrames(first);
            final long begin = log.get(file).begin();
            final LogReader reader = LogReader.behind(begin, log, false);
            try {
                boolean isMore = true;
                while (isMore && first.latest.equals(Instant.EPOCH) && reader.position() < begin + PROBE) {
                    isMore = reader.read(reader.position() + 1, frames);
                }
            } catch (DamagedLogException _) {
                // another file will do
            }
            return first.latest;
        }

        /** Files that end long before a time need not be read. */
        private static long start(List<SegmentFiles.Segment> log, Instant time) throws IOException {
            final Instant surelyBefore = time.minus(CLOCKS_DIFFER);
            int earlier = 0;
            int later = log.size();
            while (later - earlier > 1) {
                final int middle = (earlier + later) >>> 1;
                int file = middle;
                Instant begin = first(log, file);
                while (begin.equals(Instant.EPOCH) && ++file < later) {
                    begin = first(log, file);
                }
                if (file < later && begin.isBefore(surelyBefore)) {
                    earlier = file;
                } else {
                    later = middle;
                }
            }
            return log.get(earlier).begin();
        }

        @Override
        protected void onEntry(long position, long timeNs) {
            final Instant time = Instant.EPOCH.plus(timeNs, ChronoUnit.NANOS);
            latest = time.isAfter(latest) ? time : latest;
            if (latest.isBefore(begin)) {
                beforeBegin = position;
            }
            if (latest.isBefore(finish)) {
                beforeFinish = position;
            }
        }
    }
}
