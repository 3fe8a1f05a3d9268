package io.lockstep.process.options;

import io.lockstep.codecs.PeriodText;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Unambiguous ends of a date range, for the commands whose {@code --to} is exclusive. */
public final class LastDayOptions {
    @Option(names = "--before", paramLabel = "DAY", description = "End before this day (UTC), such as 2026-02-01.")
    private @Nullable LocalDate before;

    @Option(names = "--through", paramLabel = "DAY", description = "End after this day (UTC), such as 2026-01-31.")
    private @Nullable LocalDate through;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** The exclusive end that these options or {@code --to} give; null if the range has none. */
    public @Nullable String orExclusive(@Nullable String to) {
        if (Stream.of(to, before, through).filter(Objects::nonNull).count() > 1) {
            throw new IllegalArgumentException("give only one of --before, --through and --to");
        }
        final LocalDate end = through == null ? before : through.plusDays(1);
        return end == null ? to : end.toString();
    }

    /** Prints the resolved period on standard error, if the command line gives its end and does not ask for JSON. */
    public void print(long from, long end, ChronoUnit sinceEpoch) {
        final CommandLine line = command == null ? null : command.commandLine();
        if (line != null
                && !line.getParseResult().hasMatchedOption("--json")
                && Stream.of("--to", "--before", "--through").anyMatch(line.getParseResult()::hasMatchedOption)) {
            final Instant start =
                    line.getParseResult().hasMatchedOption("--from") ? Instant.EPOCH.plus(from, sinceEpoch) : null;
            line.getErr().println(PeriodText.of(start, Instant.EPOCH.plus(end, sinceEpoch)));
        }
    }
}
