package io.lockstep.process.options;

import java.time.LocalDate;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Unambiguous ends of a date range, for the commands whose {@code --to} is exclusive. */
public final class LastDayOptions {
    @Option(names = "--before", paramLabel = "DAY", description = "End before this day (UTC), such as 2026-02-01.")
    private @Nullable LocalDate before;

    @Option(names = "--through", paramLabel = "DAY", description = "End after this day (UTC), such as 2026-01-31.")
    private @Nullable LocalDate through;

    /** The exclusive end that these options or {@code --to} give; null if the range has none. */
    public @Nullable String orExclusive(@Nullable String to) {
        if (Stream.of(to, before, through).filter(Objects::nonNull).count() > 1) {
            throw new IllegalArgumentException("give only one of --before, --through and --to");
        }
        final LocalDate end = through == null ? before : through.plusDays(1);
        return end == null ? to : end.toString();
    }
}
