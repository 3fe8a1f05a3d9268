package io.lockstep.cell.deploy.up;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.process.status.StatusJson;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A line of a process's output, in text or JSON format.
 *
 * @param time null for a line without one, such as that of a stack trace
 * @param level empty unless a logger wrote the line
 */
record LogLine(@Nullable Instant time, String level, String logger, String message) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS").withZone(ZoneId.systemDefault());
    private static final Pattern TEXT = Pattern.compile("(\\d{4}-\\S+) (?:([A-Z]+) +(\\S+) - )?(.*)", Pattern.DOTALL);

    static LogLine parse(String line) {
        try {
            final Matcher text = TEXT.matcher(line);
            if (text.matches()) {
                final String time = text.group(1);
                return new LogLine(
                        time.endsWith("Z") ? Instant.parse(time) : TIME.parse(time, Instant::from),
                        Objects.toString(text.group(2), ""),
                        Objects.toString(text.group(3), ""),
                        text.group(4));
            } else if (line.startsWith("{\"time\":")) {
                final JsonNode json = StatusJson.tree(line);
                final String logger = json.path("logger").asText();
                return new LogLine(
                        Instant.parse(json.path("time").asText()),
                        json.path("level").asText(),
                        logger.substring(logger.lastIndexOf('.') + 1),
                        json.path("message").asText());
            }
        } catch (DateTimeException _) {
            // it only resembles an entry
        }
        return new LogLine(null, "", "", line);
    }

    static String stamped(String text) {
        return TIME.format(Instant.now()) + " " + text;
    }

    static String prefixed(String name, String line) {
        return "%-9s | %s".formatted(name, line);
    }
}
