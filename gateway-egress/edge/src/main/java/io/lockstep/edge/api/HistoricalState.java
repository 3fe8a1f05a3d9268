package io.lockstep.edge.api;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.Envelope;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.LogPoint;
import io.lockstep.edge.view.Section;
import io.lockstep.process.ProcessClock;
import io.lockstep.strategies.MissingStrategyError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Reads the state at an earlier log position by replaying a member's files, one request at a time. */
final class HistoricalState {
    private final @Nullable Path members;

    /** @param members the directory of a member's files; null if none is on this machine */
    HistoricalState(@Nullable Path members) {
        this.members = members;
    }

    /** @throws Problem if no member's files are on this machine */
    Path members() {
        if (members == null) {
            throw new Problem(ProblemType.NOT_READY, "the edge has no access to a member's log files")
                    .withRemedy("Set data-dir in edge.conf, or use lockstep archive on a member's machine.");
        }
        return members;
    }

    /** @param time null if asOf is a log position */
    private static long position(String asOf, @Nullable Instant time, History history) throws IOException {
        if (time == null) {
            return Long.parseLong(asOf);
        }
        final long position = time.isBefore(Instant.EPOCH)
                ? 0
                : LastEntry.upTo(ChronoUnit.NANOS.between(Instant.EPOCH, time), history.archive(), history.end());
        if (position == 0) {
            throw Problem.invalid(
                    "asOf", "is " + asOf + ", before the start of the stored log", "Choose a later time.");
        }
        return position;
    }

    private static Instant time(String text) {
        final Instant time;
        try {
            time = OffsetDateTime.parse(text.replace(' ', '+'))
                    .toInstant(); // a URL decodes the plus of +01:00 as a space
        } catch (DateTimeParseException e) {
            throw Problem.invalid(
                    "asOf",
                    "must be a log position or a time, but is \"" + text + '"',
                    "Use the field position of a response, or ISO 8601 as in 2026-12-23T16:00:00Z.");
        }
        final Instant now = Instant.ofEpochMilli(ProcessClock.epochMs());
        if (time.isAfter(now)) {
            throw Problem.invalid("asOf", "must be in the past, but is " + text, "Choose a time before " + now + ".");
        }
        return time;
    }

    synchronized <T> Envelope<T> read(Section<T> section, String asOf) {
        final Instant time = asOf.matches("[0-9]{1,18}") ? null : time(asOf);
        try {
            final History history = History.open(members(), null);
            final long position = position(asOf, time, history);
            if (position > history.end()) {
                throw Problem.invalid(
                        "asOf",
                        "must be at most " + history.end() + ", but is " + asOf,
                        "Omit it to get the current state.");
            }
            final Playhead at = history.at(position, new Watcher() {});
            return new Envelope<>(
                    new LogPoint(Long.toString(at.position()), Json.time(at.timeNs()), null, null),
                    section.reader().apply(at.state()));
        } catch (IOException | MissingStrategyError e) {
            throw new Problem(ProblemType.NOT_READY, "the log cannot be read: " + e.getMessage())
                    .withRemedy("Check data-dir and strategies in edge.conf.");
        }
    }
}
