package io.lockstep.edge.bots;

import io.lockstep.commands.json.Doc;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;

@Doc("A line of a bot's output, or of its runner about it")
public record BotLogLine(
        @Doc("The runner's time in microseconds since 1970, unique for each bot")
        long timeMicros,

        String text) {
    public static final int MAX_LENGTH = 1_000;

    /** The number of lines that runners and edges keep in memory for each bot. */
    public static final int KEPT = 1_000;

    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    /** Cuts the text, and replaces control characters, which could drive a reader's terminal. */
    public BotLogLine {
        text = text.substring(0, Math.min(MAX_LENGTH, text.length()))
                .replace("\t", "    ")
                .replaceAll("[\\p{Cc}\\p{Cs}]", "?");
    }

    /** The line as files and terminals show it. */
    public String withTime() {
        return TIME.format(Instant.ofEpochMilli(timeMicros / 1_000)) + " " + text;
    }
}
