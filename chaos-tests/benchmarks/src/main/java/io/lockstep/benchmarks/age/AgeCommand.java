package io.lockstep.benchmarks.age;

import io.lockstep.benchmarks.cell.SmallCell;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench age}: whether an old cell starts and responds like a young one. */
@Command(
        name = "age",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Age: generates the data of a young and an old cell, and compares their start, memory and queries. Needs Linux, and Python with pandas.",
        footer = {"", "Exit codes: 0 measured, 2 it could not run."})
public final class AgeCommand implements Callable<Integer> {
    private static final int AGE_RATIO = 10;
    /** The published size of a day's log, from which the thinning is stated. */
    private static final long USUAL_EVENTS_PER_DAY = 20_000_000;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Age of the young cell; the old one is ten times as old (default: 36; 2 with --quick).")
    private @Nullable Integer days;

    @Option(
            names = "--repeats",
            paramLabel = "N",
            description = "Starts and queries for each median (default: 3; 1 with --quick).")
    private @Nullable Integer repeats;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        final int youngDays = options.orDefault(days, 36, 2);
        final int count = options.orDefault(repeats, 3, 1);
        if (youngDays < 2 || youngDays > 365 || count < 1) {
            throw new IOException("--days must be from 2 to 365, and --repeats at least 1");
        } else if (!SmallCell.canRun()) {
            throw new IOException("this benchmark needs Linux, and Python with pandas");
        }
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        describe(figures, youngDays);
        final Path directory = Files.createTempDirectory("lockstep-bench-");
        final Map<String, Double> young;
        final Map<String, Double> old;
        try (AgedCell youngCell = new AgedCell(directory.resolve("young"));
                AgedCell oldCell = new AgedCell(directory.resolve("old"))) {
            youngCell.create(youngDays);
            oldCell.create(AGE_RATIO * youngDays);
            // The cells take turns, also in going first, so that a changing load affects both.
            final List<AgedCell> cells = List.of(youngCell, oldCell);
            for (int i = 0; i < count; i++) {
                for (final AgedCell cell : i % 2 == 0 ? cells : cells.reversed()) {
                    cell.measureRun();
                }
            }
            youngCell.measureCopies();
            oldCell.measureCopies();
            young = youngCell.results();
            old = oldCell.results();
        } catch (IOException | RuntimeException e) {
            throw new IOException(e.getMessage() + "; the logs are in " + directory, e);
        }
        young.forEach((name, value) -> figures.add("age.young." + name, value, unit(name)));
        old.forEach((name, value) -> figures.add("age.old." + name, value, unit(name)));
        figures.add("age.startRatio", highest(old, "startSeconds") / highest(young, "startSeconds"), "times");
        figures.add("age.memoryRatio", highest(old, "memoryMegabytes") / highest(young, "memoryMegabytes"), "times");
        final String[] queries = {"tradesSeconds", "pnlSeconds", "statementSeconds", "whySeconds"};
        figures.add("age.queryRatio", highest(old, queries) / highest(young, queries), "times");
        figures.print();
        IoUtil.delete(directory.toFile(), true);
        return 0;
    }

    private static void describe(Figures figures, int youngDays) {
        final long quotes = PastTrading.PAIRS * Duration.ofDays(1).dividedBy(PastTrading.BAR);
        figures.say("machine", Machine.describe());
        figures.say("load", "one-minute average before the run: " + Machine.load());
        figures.say(
                "past",
                youngDays + " and " + AGE_RATIO * youngDays + " days in virtual time: a bot on " + PastTrading.PAIRS
                        + " pairs, " + PastTrading.TRADES_PER_YEAR
                        + " trades a year, hourly snapshots with thinning, and a new version and pair each week."
                        + " The market is thinned to " + quotes + " quotes a day, 1/" + USUAL_EVENTS_PER_DAY / quotes
                        + " of " + USUAL_EVENTS_PER_DAY
                        + " events. The paper venue has as many trades in another account. The gateway is new.");
        figures.say(
                "method",
                "A dry run from init, with a Python bot. rebuild: the first up, until the edge has built its store. start: a later up, until the bot"
                        + " has had a fill and the dashboard has closed a trade. firstPnl: with an empty cache. The two cells run in turns.");
    }

    private static double highest(Map<String, Double> results, String... names) {
        return Stream.of(names).mapToDouble(results::get).max().orElseThrow();
    }

    private static String unit(String name) {
        return name.endsWith("Seconds") ? "s" : name.endsWith("Megabytes") ? "MB" : name;
    }
}
