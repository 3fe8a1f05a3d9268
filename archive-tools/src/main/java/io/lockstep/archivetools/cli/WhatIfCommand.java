package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.archivetools.build.Build;
import io.lockstep.archivetools.build.TwoBuilds;
import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.range.LogRange;
import io.lockstep.archivetools.text.CountLine;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.archivetools.whatif.Changes;
import io.lockstep.archivetools.whatif.Deviation;
import io.lockstep.archivetools.whatif.NewVersion;
import io.lockstep.archivetools.whatif.Outcome;
import io.lockstep.archivetools.whatif.Variants;
import io.lockstep.archivetools.whatif.VariantsText;
import io.lockstep.archivetools.whatif.WhatIf;
import io.lockstep.archivetools.why.StoryText;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive what-if}. */
@Command(
        name = "what-if",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Shows how decisions would differ with another parameter or limit, on the same inputs.",
        description = {
            "Replays the log through the original engine and a modified one, and compares their outputs."
                    + " Each decision starts from the recorded state, so the differences are exact, but the market's"
                    + " reaction is not simulated. For that, use lockstep backtest --source DIR. The log is only"
                    + " read."
        },
        footer = {
            "",
            "  lockstep archive what-if --param my-dips.buyBelowBp=20 --from -1h",
            "  lockstep archive what-if --limit BTCUSDT.spot#0.MAX_POSITION_LOTS=0.05",
            "  lockstep archive what-if --grid my-dips.buyBelowBp=10..50..10 --html grid.html",
            "  lockstep archive what-if --build ../lockstep-next",
            "",
            "Exit codes: 0 success, 1 the log is damaged, 2 it cannot be read, or has no such strategy,"
                    + " parameter or limit."
        })
public final class WhatIfCommand implements Callable<Integer> {
    @Mixin
    private final LogSource source = new LogSource();

    @Option(
            names = {"--param", "--set"},
            paramLabel = "STRATEGY.PARAMETER=VALUE",
            description = "A strategy's parameter, as in lockstep command set. May be repeated.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--limit",
            paramLabel = "SCOPE.LIMIT=VALUE",
            description = "A risk limit, named as in archive state; the value none removes it. May be repeated.")
    private Map<String, String> limits = new LinkedHashMap<>();

    @Option(
            names = "--strategy-jar",
            paramLabel = "FILE",
            description = "Another version of a strategy in the log. It is compared up to the first difference, and"
                    + " excludes the other options.")
    private @Nullable Path jar;

    @Option(
            names = "--build",
            paramLabel = "DIR",
            description = "Another build of Lockstep (a clone or an unpacked package). It is compared up to the first"
                    + " difference, and excludes the other options.")
    private @Nullable Path build;

    @Option(
            names = "--grid",
            paramLabel = "NAME=VALUES",
            description = {
                "Try several values of a parameter or limit: 10,20,40 or 10..50..10. If repeated, all"
                        + " combinations are tried, in parallel."
            })
    private Map<String, String> grid = new LinkedHashMap<>();

    @Option(names = "--html", paramLabel = "FILE", description = "Write the grid as an HTML page with a heat map.")
    private @Nullable Path page;

    @Mixin
    private final LogRangeOptions part = new LogRangeOptions();

    @Option(
            names = "--show",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of differences to print (default: ${DEFAULT-VALUE}).")
    private int shown = 1;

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
        if (page != null && grid.isEmpty()) {
            throw new IllegalArgumentException("--html needs a grid: add --grid STRATEGY.PARAMETER=10,20,40");
        }
        if (jar != null || build != null) {
            final boolean isAlone = parameters.isEmpty() && limits.isEmpty() && grid.isEmpty() && part.isAll();
            if (!isAlone || (jar != null && build != null)) {
                throw new IllegalArgumentException((jar != null ? "--strategy-jar" : "--build")
                        + " compares the whole log, and cannot be combined with other changes, --from or --to");
            }
        }
        if (build != null) {
            final TwoBuilds builds = new TwoBuilds(
                    Build.here(ArchiveMain.class),
                    Build.in(build),
                    source.options(),
                    source.open().end());
            print(builds.compare(), out);
            return;
        }
        final History history = source.open();
        if (jar != null) {
            print(WhatIf.of(history, new NewVersion(jar)), out);
            return;
        }
        new Changes(parameters, limits).warnings().forEach(warning -> System.err.println("warning: " + warning));
        final LogRange range = part.of(history);
        if (grid.isEmpty()) {
            print(WhatIf.of(history, new Changes(parameters, limits), range.from(), range.to(), shown), out);
        } else {
            print(Grid.of(grid), history, range, out);
        }
    }

    private void print(Grid all, History history, LogRange range, LineOutput out) throws IOException {
        if (all.axes().isEmpty()) {
            throw new IllegalArgumentException("--grid needs several values, such as "
                    + grid.keySet().iterator().next()
                    + "=10,20,40 or 10..50..10. For a single value, use --param or --limit");
        }
        final Variants variants;
        try (CountLine line = new CountLine("variants")) {
            variants = Variants.of(history, all, parameters, limits, range.from(), range.to(), line::add);
        }
        final VariantsText text = new VariantsText(variants, all);
        if (page != null) {
            Files.writeString(page, text.page("positions " + range.from() + " to " + range.to() + " of the log"));
        }
        if (isJson) {
            out.println(JsonOutput.of(variants));
        } else {
            text.write(out::println);
            if (page != null) {
                out.println("written to " + page);
            }
        }
    }

    private void print(Outcome outcome, LineOutput out) {
        if (isJson) {
            out.println(JsonOutput.of(outcome));
            return;
        }
        if (outcome.different() == 0) {
            out.println("no difference in " + outcome.inputs() + " inputs");
            return;
        }
        for (final Deviation deviation : outcome.deviations()) {
            out.println(StoryText.time(deviation.timeNs()) + "  position " + deviation.position() + "  "
                    + deviation.entry());
            print("recorded", deviation.original(), out);
            print("with the change", deviation.changed(), out);
        }
        out.println(String.format(
                "%,d of %,d inputs would have had different outputs%s",
                outcome.different(), outcome.inputs(), outcome.isCut() ? "; the rest was not compared" : ""));
        print("recorded", outcome.original(), out);
        print("with the change", outcome.changed(), out);
    }

    private static void print(String which, Deviation.Decision decision, LineOutput out) {
        out.println("  " + which + (decision.said().isEmpty() ? ": nothing" : ""));
        decision.said().forEach(line -> out.println("    > " + line));
        decision.refusing()
                .forEach(check -> out.println(
                        "    rejected by " + check.check() + ": " + check.observed() + ", allowed " + check.allowed()));
        decision.because().forEach(line -> out.println("    " + line));
    }

    private static void print(String which, Outcome.Totals totals, LineOutput out) {
        out.println(String.format(
                "  %-16s %,d sent, %,d cancels, %,d rejected by risk checks",
                which, totals.placed(), totals.cancelled(), totals.refused()));
    }
}
