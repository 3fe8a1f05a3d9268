package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.range.LogPoint;
import io.lockstep.archivetools.range.LogPointParser;
import io.lockstep.archivetools.state.Difference;
import io.lockstep.archivetools.state.Part;
import io.lockstep.archivetools.state.StateText;
import io.lockstep.archivetools.state.StateView;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.archivetools.why.Why;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive state}. */
@Command(
        name = "state",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Prints the engine's state at a position or time: orders, positions, ledger, risk, books,"
                + " leases, timers, strategies.",
        description = "Replays the log from the nearest snapshot. It is read-only, and can run while the cell does.",
        footer = {
            "",
            "  lockstep archive state --at 2026-12-17 23:56 --only orders,positions",
            "  lockstep archive state --at -10m --diff -5m",
            "",
            "Exit codes: 0 success, 1 the log is damaged, 2 it cannot be read, or has no such position, time or part."
        })
public final class StateCommand implements Callable<Integer> {
    @Mixin
    private final LogSource source = new LogSource();

    @Option(
            names = "--at",
            paramLabel = "POINT",
            converter = LogPointParser.class,
            preprocessor = DateAndTime.class,
            description = {
                "A log position (344000), a time (2026-12-17 23:56), a time of day (23:56, its last"
                        + " occurrence in the log), or an offset from the end (-10m). Times without a zone are UTC."
                        + " Default: the end."
            })
    private @Nullable LogPoint at;

    @Option(
            names = "--diff",
            paramLabel = "POINT",
            converter = LogPointParser.class,
            preprocessor = DateAndTime.class,
            description = "Print only the differences from the state at this position or time.")
    private @Nullable LogPoint diff;

    @Option(names = "--only", split = ",", paramLabel = "PART", description = "Only these parts: orders, books, …")
    private List<String> only = new ArrayList<>();

    @Option(names = "--json", description = "Print one JSON object, for scripts.")
    private boolean isJson;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        return CommandRunner.run(spec, this::print);
    }

    private void print(LineOutput out) throws IOException {
        final History history = source.open();
        history.useIndex(Why.userIndex());
        final Playhead playhead = history.at(LogSource.position(at, history), new Watcher() {});
        final Part state = chosen(StateView.of(playhead));
        if (diff == null) {
            if (isJson) {
                out.println(JsonOutput.of(fields(state)));
            } else {
                StateText.write(state, out::println);
            }
            return;
        }
        final Part other = chosen(StateView.of(history.at(LogSource.position(diff, history), new Watcher() {})));
        final List<Difference> differences = Difference.between(state, other);
        if (isJson) {
            out.println(JsonOutput.of(Map.of("differences", differences)));
        } else {
            differences.forEach(difference -> out.println(difference.text()));
        }
    }

    private Part chosen(Part state) {
        if (only.isEmpty()) {
            return state;
        }
        final List<Part> parts = new ArrayList<>();
        for (final String name : only) {
            final Part part = state.part(name.toLowerCase(Locale.ROOT).strip());
            if (part == null) {
                throw new IllegalArgumentException("unknown part " + name + ": --only accepts "
                        + String.join(
                                ", ", state.parts().stream().map(Part::name).toList()));
            }
            parts.add(part);
        }
        return new Part(state.name(), state.facts(), parts);
    }

    private static Map<String, Object> fields(Part part) {
        final Map<String, Object> fields = new LinkedHashMap<>(part.facts());
        part.parts().forEach(child -> fields.put(child.name(), fields(child)));
        return fields;
    }
}
