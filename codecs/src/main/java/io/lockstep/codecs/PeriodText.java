package io.lockstep.codecs;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** States what a command has made of its date options, because {@code --to} includes its day only in some commands. */
public final class PeriodText {
    private PeriodText() {}

    /** @param from null if the start is not given as a date */
    public static String of(@Nullable Instant from, Instant before) {
        return "period: " + (from == null ? "" : from + " <= ") + "time < " + before;
    }
}
