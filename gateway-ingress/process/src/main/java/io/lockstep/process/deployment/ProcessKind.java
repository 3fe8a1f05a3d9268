package io.lockstep.process.deployment;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/** The kinds of process that a deployment lists, in the order in which they start. */
public enum ProcessKind {
    MEMBER("node", "node", 6),
    VENUE("venue-simulator", "venue", 2),
    FEED("feed", "feed", 0),
    GATEWAY("gateway", "gateway", 0),
    BACKUP("backup", "node", 6),
    OFFSITE("offsite", "offsite", 0),
    EDGE("edge", "edge", 0),
    RISK("risk", "risk", 0),
    CONNECT("connect", "connect", 0),
    CALC("calc", "calc", 0),
    RUNNER("bot runner", "runner", 0);

    private final String command;
    private final String section;
    private final int statusPortOffset;

    ProcessKind(String command, String section, int statusPortOffset) {
        this.command = command;
        this.section = section;
        this.statusPortOffset = statusPortOffset;
    }

    /** The subcommand that runs it. */
    public String command() {
        return command;
    }

    /** The section of a settings file that it reads. */
    public String section() {
        return section;
    }

    int statusPortOffset() {
        return statusPortOffset;
    }

    /** Whether its command needs {@code --id}, and it authenticates under its numbered name. */
    public boolean hasIdOption() {
        return this == MEMBER || this == FEED || this == GATEWAY || this == RISK;
    }

    /** Whether a deployment has a plain list of them, so that only its address identifies one. */
    boolean isIdentifiedByAddress() {
        return this == CONNECT || this == CALC;
    }

    /** Whether it uses the nine ports after its own. */
    public boolean usesPortBlock() {
        return this == MEMBER || this == BACKUP;
    }

    /** Whether one process serves all cells of a deployment file. */
    public boolean isFirmWide() {
        return this == EDGE || this == RISK;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Stops gateways first, so that they can cancel their orders, and members last. Each group stops concurrently. */
    public static <T> void stopInOrder(Collection<T> processes, Function<T, ProcessKind> kind, Consumer<T> stop) {
        for (final Set<ProcessKind> group :
                List.of(EnumSet.of(GATEWAY), EnumSet.complementOf(EnumSet.of(GATEWAY, MEMBER)), EnumSet.of(MEMBER))) {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                processes.stream()
                        .filter(process -> group.contains(kind.apply(process)))
                        .forEach(process -> threads.execute(() -> stop.accept(process)));
            }
        }
    }
}
