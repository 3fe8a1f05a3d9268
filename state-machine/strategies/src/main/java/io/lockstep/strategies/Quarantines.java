package io.lockstep.strategies;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.engine.strategy.StrategyCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The quarantines of a log. Each is an empty file in a member's directory {@code quarantine}; its name holds the decision. */
public final class Quarantines {
    public static final String FOLDER = "quarantine";

    private static final Pattern NAME =
            Pattern.compile("(\\d{1,18})-(\\d{1,18}|[1-8]\\d{18})-(?:message|strategy-(\\d{1,9}))");

    /**
     * @param position the end of the entry
     * @param timeNs the entry's timestamp, which distinguishes it from an entry of another history
     * @param strategyId {@link StrategyCalls#NONE} for the entry's message
     */
    public record Decision(long position, long timeNs, int strategyId) {}

    private final Decision[] all;

    /** Ignores other names, such as that of a file that is being written. */
    public Quarantines(List<String> names) {
        all = names.stream()
                .sorted()
                .map(Quarantines::parse)
                .flatMap(Optional::stream)
                .toArray(Decision[]::new);
    }

    public static Quarantines in(Path dataDir) {
        final String[] names = dataDir.resolve(FOLDER).toFile().list();
        return new Quarantines(names == null ? List.of() : List.of(names));
    }

    /** Returns the file. A member reads it at its next start. */
    public static Path store(Path dataDir, Decision decision) throws IOException {
        final Path file = dataDir.resolve(FOLDER).resolve(name(decision));
        DurableFiles.replace(file, new byte[0]);
        return file;
    }

    public static Optional<Decision> parse(String name) {
        return Optional.of(NAME.matcher(name))
                .filter(Matcher::matches)
                .map(parts -> new Decision(
                        Long.parseLong(parts.group(1)),
                        Long.parseLong(parts.group(2)),
                        parts.group(3) == null ? StrategyCalls.NONE : Integer.parseInt(parts.group(3))));
    }

    private static String name(Decision decision) {
        return decision.position() + "-" + decision.timeNs()
                + (decision.strategyId() == StrategyCalls.NONE ? "-message" : "-strategy-" + decision.strategyId());
    }

    public List<String> names() {
        return Stream.of(all).map(Quarantines::name).toList();
    }

    /** Allocates nothing for an entry without a quarantine. */
    public @Nullable Quarantine at(long position, long timeNs) {
        for (final Decision decision : all) {
            if (decision.position() == position && decision.timeNs() == timeNs) {
                return id -> List.of(all).contains(new Decision(position, timeNs, id));
            }
        }
        return null;
    }
}
