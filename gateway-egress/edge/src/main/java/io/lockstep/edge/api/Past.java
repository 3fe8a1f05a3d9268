package io.lockstep.edge.api;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.edge.http.Answer;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.Trouble;
import io.lockstep.edge.view.Json;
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

/** How the cell stood at an earlier position of the log: replayed from a member's files, one question after the other. */
final class Past {
    private final @Nullable Path members;

    /** @param members where their files are; null where none are on this machine */
    Past(@Nullable Path members) {
        this.members = members;
    }

    /** The folder. @throws Problem where there is none */
    Path members() {
        if (members == null) {
            throw new Problem(Trouble.NOT_READY, "the edge has no access to a member's log files")
                    .withRemedy("Set data-dir in edge.conf, or use ./lockstep archive on a member's machine.");
        }
        return members;
    }

    /** @param time null where it is a position that is asked for */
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
            time = OffsetDateTime.parse(text.replace(' ', '+')).toInstant(); // as an address has the plus of +01:00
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

    synchronized Answer describe(Section section, String asOf) {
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
            return Answer.json(200, json -> {
                json.writeStringField("position", Long.toString(at.position()));
                json.writeStringField("time", Json.time(at.timeNs()));
                json.writeFieldName("data");
                section.write(json, at.state(), at.names());
            });
        } catch (IOException | MissingStrategyError e) {
            throw new Problem(Trouble.NOT_READY, "the log cannot be read: " + e.getMessage())
                    .withRemedy("Check data-dir and strategies in edge.conf.");
        }
    }
}
