package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.build.Build;
import io.lockstep.archivetools.build.TwoBuilds;
import io.lockstep.archivetools.state.Difference;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.archivetools.whatif.Deviation;
import io.lockstep.archivetools.whatif.Outcome;
import io.lockstep.archivetools.why.StoryText;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive bisect}: two builds are asked what they say to the same log. */
@Command(
        name = "bisect",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Finds the first log position at which two builds produce different outputs, and compares"
                + " their state there.",
        description = "Each build replays the log with its own lockstep archive.",
        footer = {
            "",
            "  lockstep archive bisect --good ../lockstep-1.0 --bad . --data-dir data",
            "",
            "Exit codes: 0 no difference, 1 a difference, 2 the log cannot be read, or a build cannot be run."
        })
public final class BisectCommand implements Callable<Integer> {
    @Option(
            names = "--good",
            required = true,
            paramLabel = "DIR",
            description = "Path of a build: a clone or an unpacked package.")
    private Path good = Path.of("");

    @Option(names = "--bad", required = true, paramLabel = "DIR", description = "Path of the build to compare it with.")
    private Path bad = Path.of("");

    @Mixin
    private final LogSource source = new LogSource();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private boolean isDifferent;

    @Override
    public Integer call() {
        final int exitCode = CommandRunner.run(spec, this::compare);
        return exitCode == 0 && isDifferent ? 1 : exitCode;
    }

    private void compare(LineOutput out) throws IOException {
        final TwoBuilds builds = new TwoBuilds(
                Build.in(good), Build.in(bad), source.options(), source.open().end());
        final Outcome outcome = builds.compare();
        if (outcome.deviations().isEmpty()) {
            out.println("no difference in " + outcome.inputs() + " inputs that led to outputs");
            return;
        }
        isDifferent = true;
        final Deviation first = outcome.deviations().getFirst();
        out.println("first difference: " + StoryText.time(first.timeNs()) + "  position " + first.position() + "  "
                + first.entry());
        print("good", first.original(), out);
        print("bad", first.changed(), out);
        out.println("state after this input, good → bad");
        states(builds, first.position()).forEach(line -> out.println("  " + line));
    }

    private static void print(String which, Deviation.Decision decision, LineOutput out) {
        out.println("  " + which + (decision.said().isEmpty() ? ": nothing" : ""));
        decision.said().forEach(line -> out.println("    > " + line));
    }

    /** An older build may have no command for it. */
    private static List<String> states(TwoBuilds builds, long position) {
        try {
            final List<Difference> states = builds.states(position);
            return states.isEmpty()
                    ? List.of("identical: the builds differ only in their outputs")
                    : states.stream().map(Difference::text).toList();
        } catch (IOException e) {
            return List.of("not available: " + e.getMessage());
        }
    }
}
