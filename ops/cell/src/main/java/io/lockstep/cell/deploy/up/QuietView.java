package io.lockstep.cell.deploy.up;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Selects the lines of a cell's processes that a person needs: fills and problems. */
final class QuietView {
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss ").withZone(ZoneId.systemDefault());
    private static final Pattern ROUTINE = Pattern.compile(
            "started, pid |stopped$|dashboard: |one-time sign-in link for (admin|operator): |Picked up ");
    private static final Pattern BOT_NEWS = Pattern.compile(
            "running as strategy|failed: |killing |rejected on |the strategy is |another copy |its pair list |the log no longer |\\S+ (WARN|ERROR) |(\\S+ )?\\w*[Ww]arning: ");
    private static final String BOT_ERROR = "lockstep bot run: ";

    private final boolean hasEdge;
    private final Consumer<String> out;

    /** The bots whose last process ended with an error, which can have any number of lines. */
    private final Set<String> failed = new HashSet<>();

    /** The bots that are printing a traceback themselves. It ends with a line that is not indented. */
    private final Set<String> tracing = new HashSet<>();

    /** @param hasEdge whether an edge on this machine logs all fills. Otherwise only the bots log theirs */
    QuietView(boolean hasEdge, Consumer<String> out) {
        this.hasEdge = hasEdge;
        this.out = out;
    }

    synchronized void accept(String process, String text) {
        final LogLine line = LogLine.parse(text);
        final String time = line.time() == null ? "" : CLOCK.format(line.time());
        if (line.level().isEmpty()) {
            if (!ROUTINE.matcher(text).lookingAt()) {
                out.accept(process + ": " + text);
            }
        } else if (line.level().equals("WARN") || line.level().equals("ERROR")) {
            out.accept(time + line.level() + " " + process + ": " + line.message());
        } else if (isNews(line)) {
            out.accept(time
                    + line.message()
                            .replace(BOT_ERROR, "")
                            .replaceFirst("^(\\S+): failed: .*", "$0. Its whole output: lockstep logs $1"));
        }
    }

    private boolean isNews(LogLine line) {
        final String[] parts = line.message().split(": ", 2);
        return switch (line.logger()) {
            case "FillLog" -> true;
            case "AlertLog" -> line.message().startsWith("trading ACTIVE");
            case "Supervisor" -> parts.length == 2 && BOT_NEWS.matcher(parts[1]).lookingAt();
            case "Runner" -> parts.length == 2 && isBotNews(parts[0], parts[1]);
            default -> false;
        };
    }

    private boolean isBotNews(String bot, String text) {
        if (text.startsWith(BOT_ERROR)) {
            failed.add(bot);
        } else if (text.startsWith("Traceback (")) {
            tracing.add(bot);
        } else if (text.matches("(running as strategy|warm-up of|the account is|another copy) .*")) {
            failed.remove(bot);
        } else if (!text.startsWith(" ") && tracing.remove(bot)) {
            return true;
        }
        return failed.contains(bot)
                || tracing.contains(bot)
                || BOT_NEWS.matcher(text).lookingAt()
                || (!hasEdge && text.startsWith("fill of order "));
    }
}
