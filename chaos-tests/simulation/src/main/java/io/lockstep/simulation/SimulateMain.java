package io.lockstep.simulation;

import io.lockstep.codecs.Release;
import io.lockstep.codecs.venue.ExchangeNames;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.services.ResultTable;
import io.lockstep.simulation.month.Months;
import io.lockstep.simulation.world.Checker;
import io.lockstep.statemachine.engine.Levels;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./lockstep simulate}: whole worlds of trading in virtual time, and everything that can go wrong in them. */
@Command(
        name = "lockstep simulate",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Deterministic simulation of whole cells in virtual time: three engines on a model of"
                    + " cluster, network and disks, two order gateways, ZooKeeper, the paper venue, a feed and an"
                    + " operator. The seed determines the faults. At the end a majority is restored, all orders must"
                    + " complete, and all checkers run. A failing run is shrunk to a minimal trace.",
            "",
            "Exit code 1 if a check failed; 2 if at least " + SimulateMain.SEEDS_THAT_COVER
                    + " seeds did not cover every situation that they must."
        })
public final class SimulateMain implements Callable<Integer> {
    static final long SEEDS_THAT_COVER = 1_000;

    private static final long SEEDS_PER_MESSAGE = 100;
    private static final int SHRINK_RUNS_MAX = 200;
    private static final int STORY_LINES = 150;
    private static final int VIOLATIONS_SHOWN = 5;
    private static final int MUTANT_SEEDS_MAX = 300;
    private static final int WRONG = 1;
    private static final int UNSEEN = 2;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The first seed (default: 1). Without --seeds the only one.")
    private long seed = Long.MIN_VALUE;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of seeds (default: 100, or until --minutes are over).")
    private long seeds;

    @Option(names = "--minutes", paramLabel = "N", description = "Start no new seed after this many minutes.")
    private long minutes;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Number of parallel runs (default: one per processor).")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(names = "--trace", paramLabel = "FILE", description = "Run a stored trace of a failed run.")
    private @Nullable Path trace;

    @Option(names = "--store", paramLabel = "FILE", description = "Store the trace of the first failure here.")
    private @Nullable Path store;

    @Option(
            names = "--positions",
            description =
                    "Run only position worlds, in which strategies, a bot and manual stops trade under every command and limit. Without it, a run of several seeds adds one for every third seed.")
    private boolean hasPositions;

    @Option(
            names = "--backstops",
            description =
                    "Run only position worlds with backstops, about half of them in hedge mode. Other seeds are skipped and not counted.")
    private boolean hasBackstops;

    @Option(
            names = "--coverage",
            description =
                    "Run only position worlds, and print how often each kind of owner met each kind of event with an open position. Exit code 2 if an entry is empty without a reason.")
    private boolean showsCoverage;

    @Option(
            names = "--venue",
            paramLabel = "NAME",
            completionCandidates = ExchangeNames.class,
            description =
                    "The exchange whose sessions and protocol run: ${COMPLETION-CANDIDATES} (default: all, ten seeds in turn).")
    private @Nullable String venue;

    @Option(
            names = "--level",
            paramLabel = "N",
            description =
                    "Run the cell at this behaviour level, without upgrades. With --positions, today's rules for stops and outcomes are still checked.")
    private @Nullable Integer level;

    @Option(
            names = "--months",
            description =
                    "Run only worlds of 30 days with an exchange's ordinary events, each seed on every exchange, on one thread.")
    private boolean hasMonths;

    @Option(
            names = "--hedges",
            description =
                    "Run only position worlds with random programs, which hold single and hedged positions on two or three exchanges. Other seeds are skipped and not counted.")
    private boolean hasHedges;

    @Option(names = "--counters", description = "Also print how often each fault, situation and exemption occurred.")
    private boolean showsCounters;

    @Option(names = "--keep-going", description = "Continue after a failure.")
    private boolean isToGoOn;

    @Option(
            names = "--mutants",
            description = "Mutation test: inject known defects one at a time, and search for each in up to --seeds runs"
                    + " (default: 300).")
    private boolean isOfMutants;

    @Option(
            names = "--checkers",
            description = "Show for each checker a defect that only it finds, in up to --seeds runs.")
    private boolean isOfCheckers;

    @Option(
            names = "--without",
            paramLabel = "CHECKER",
            description = "With --mutants: search without this checker (${COMPLETION-CANDIDATES}).")
    private Set<Checker> without = EnumSet.noneOf(Checker.class);

    @Option(names = "--story", description = "Print what happened in the last run.")
    private boolean isStoryWanted;

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Adds a row with the results to a table in this Markdown file.")
    private @Nullable Path record;

    @Option(names = "--json", description = "Print only a JSON object.")
    private boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private final HedgeTotals hedges = new HedgeTotals();

    private SimulateMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new SimulateMain());
    }

    @Override
    public Integer call() throws IOException {
        if (venue != null && VenueRegistry.find(venue) == null) {
            throw new ParameterException(
                    spec.commandLine(), "--venue must be one of " + VenueRegistry.names() + ", but is " + venue);
        }
        if (hasHedges && (hasMonths || hasBackstops || showsCoverage || isOfMutants || isOfCheckers)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--hedges cannot be combined with --months, --backstops, --coverage, --mutants or --checkers");
        }
        if (hasMonths) {
            return months();
        }
        if (isOfMutants) {
            return mutants();
        }
        if (isOfCheckers) {
            return checkers();
        }
        hasPositions |= hasBackstops || showsCoverage || hasHedges;
        // Scripts may pass --hedges with the level before programs, which 0.6.0 accepted.
        requireLevel(
                hasHedges ? Knobs.FIRST_PROGRAM_LEVEL - 1 : hasPositions ? Knobs.FIRST_POSITION_LEVEL : Levels.FIRST);
        final Totals totals = new Totals(hasPositions);
        if (trace != null) {
            replay(trace, totals);
        } else {
            campaign(totals, table());
        }
        print(totals);
        if (!totals.failed().isEmpty()) {
            return WRONG;
        }
        if (showsCoverage && !totals.encounters().missing().isEmpty()) {
            return UNSEEN;
        }
        return misses(totals) ? UNSEEN : 0;
    }

    /** Only worlds without programs count the situations of the rules for stops. */
    private boolean misses(Totals totals) {
        return totals.seeds() >= SEEDS_THAT_COVER
                && !hasHedges
                && !totals.unseen().isEmpty();
    }

    private @Nullable ResultTable table() {
        try {
            return record == null ? null : new ResultTable(record, Totals.HEAD);
        } catch (IOException e) {
            throw new ParameterException(spec.commandLine(), "--record: cannot write " + e.getMessage(), e);
        }
    }

    private int months() throws IOException {
        final Months months = new Months();
        final long startNs = System.nanoTime();
        for (long i = 0;
                i < seedCount()
                        && !isOver(startNs)
                        && (isToGoOn || months.failures().isEmpty());
                i++) {
            for (final String name : venue == null ? VenueRegistry.names() : List.of(venue)) {
                months.run(VenueRegistry.named(name), firstSeed() + i, isStoryWanted ? System.err::println : null);
            }
        }
        spec.commandLine().getOut().println(json ? months.json() : months.text());
        spec.commandLine().getOut().flush();
        return months.failures().isEmpty() ? 0 : WRONG;
    }

    private void requireLevel(int lowest) {
        if (level != null && (level < lowest || level > Levels.NEWEST)) {
            throw new ParameterException(
                    spec.commandLine(), "--level must be " + lowest + " to " + Levels.NEWEST + ", but is " + level);
        }
    }

    private long seedCount() {
        if (seeds > 0) {
            return seeds;
        }
        return minutes > 0 ? Long.MAX_VALUE / 2 : seed == Long.MIN_VALUE ? 100 : 1;
    }

    private boolean isOver(long startNs) {
        return minutes > 0 && System.nanoTime() - startNs > TimeUnit.MINUTES.toNanos(minutes);
    }

    private int mutants() throws IOException {
        final int seedsMax = seeds > 0 ? (int) seeds : MUTANT_SEEDS_MAX;
        final MutantTable table = MutantTable.seek(firstSeed(), seedsMax, threads, without, System.err::println);
        final PrintWriter out = spec.commandLine().getOut();
        out.println(json ? table.json() : table.text());
        out.flush();
        return table.uncaught().isEmpty() ? 0 : WRONG;
    }

    private int checkers() throws IOException {
        final int seedsMax = seeds > 0 ? (int) seeds : MUTANT_SEEDS_MAX;
        final long first = firstSeed();
        final CheckerTable table =
                CheckerTable.seek(List.of(Mutant.values()), _ -> first, seedsMax, threads, System.err::println);
        final PrintWriter out = spec.commandLine().getOut();
        out.println(json ? table.json() : table.text());
        out.flush();
        return table.needless().isEmpty() ? 0 : WRONG;
    }

    private Knobs knobs(long ofSeed, boolean isPositionWorld) {
        return Knobs.of(ofSeed, isPositionWorld, level, venue == null ? null : VenueRegistry.named(venue));
    }

    private long firstSeed() {
        return seed == Long.MIN_VALUE ? 1 : seed;
    }

    private LongStream selectedSeeds() {
        return LongStream.iterate(firstSeed(), each -> each + 1)
                .filter(each -> !hasBackstops || Knobs.hasBackstops(each))
                .filter(each -> hasHedges ? Knobs.hasPrograms(each) : !showsCoverage || !Knobs.hasPrograms(each));
    }

    private void replay(Path file, Totals totals) throws IOException {
        final Trace stored = Trace.parse(Files.readString(file));
        final Story story = new Story(STORY_LINES);
        totals.add(Campaign.run(stored, story));
        if (isStoryWanted || !totals.failed().isEmpty()) {
            story.lines().forEach(System.err::println);
        }
    }

    private void campaign(Totals totals, @Nullable ResultTable table) throws IOException {
        final long startNs = System.nanoTime();
        final long most = seedCount();
        final long first = selectedSeeds().findFirst().orElseThrow();
        final Campaign campaign = new Campaign(threads, each -> knobs(each, hasPositions));
        if (!hasPositions && most > 1 && (level == null || level == Levels.NEWEST)) {
            campaign.addPositionWorlds(each -> knobs(each, true), outcome -> {
                totals.addPositionWorld(outcome);
                printFailure(totals, outcome);
            });
        }
        campaign.run(
                selectedSeeds().limit(most).iterator(),
                () -> (!totals.failed().isEmpty() && !isToGoOn) || isOver(startNs),
                outcome -> {
                    totals.add(outcome);
                    hedges.add(outcome, knobs(outcome.seed(), hasPositions).actions());
                    printFailure(totals, outcome);
                    if (totals.seeds() % SEEDS_PER_MESSAGE == 0 || !outcome.isGood()) {
                        System.err.println(totals.text());
                        putRow(table, totals);
                    }
                });
        putRow(table, totals);
        if (!totals.failed().isEmpty()) {
            final Outcome failed = totals.failed().getFirst();
            explain(failed, hasPositions || totals.isOfPositionWorld(failed));
        } else if (isStoryWanted) {
            final Story story = new Story(STORY_LINES);
            Campaign.run(new Trace(first, knobs(first, hasPositions)), story);
            story.lines().forEach(System.err::println);
        }
    }

    private static void printFailure(Totals totals, Outcome outcome) {
        if (!outcome.isGood()) {
            System.err.println(
                    totals.label(outcome) + ": " + outcome.violations().getFirst());
        }
    }

    private void putRow(@Nullable ResultTable table, Totals totals) {
        if (table != null) {
            table.put(totals.row(firstSeed()));
        }
    }

    /** Shrinks a failure, and tells what is left of it. */
    private void explain(Outcome failed, boolean isPositionWorld) throws IOException {
        System.err.println(
                "seed " + failed.seed() + " fails: " + failed.violations().getFirst());
        final Shrinker shrinker = new Shrinker(
                new Trace(failed.seed(), knobs(failed.seed(), isPositionWorld)),
                failed,
                SHRINK_RUNS_MAX,
                each -> Campaign.run(each, null),
                System.err::println);
        final Trace least = shrinker.shrink();
        final Story story = new Story(STORY_LINES);
        Campaign.run(least, story);
        story.lines().forEach(System.err::println);
        System.err.println("minimal failing trace: " + least.json());
        if (store != null) {
            Files.writeString(store, least.json() + System.lineSeparator());
        }
        System.err.println("to reproduce: ./lockstep simulate --seed " + failed.seed()
                + (isPositionWorld ? " --positions" : "") + (venue == null ? "" : " --venue " + venue)
                + (level == null ? "" : " --level " + level) + ", or the trace above with --trace FILE");
    }

    private void print(Totals totals) throws IOException {
        final PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(hasHedges ? hedges.json(totals) : totals.json());
        } else {
            details(totals).forEach(out::println);
            out.println(totals.text());
            out.println(totals.failed().isEmpty() ? "Passed" : "FAILED");
        }
        out.flush();
    }

    private List<String> details(Totals totals) {
        final List<String> lines = new ArrayList<>();
        if (showsCounters) {
            totals.faults().forEach((fault, times) -> lines.add("%,12d %s".formatted(times, fault)));
            totals.marks().forEach((mark, times) -> lines.add("%,12d seen %s".formatted(times, mark)));
            totals.exemptions().forEach((cause, times) -> lines.add("%,12d exempt %s".formatted(times, cause.text())));
        }
        if (showsCounters || misses(totals)) {
            lines.add("never seen: " + totals.unseen());
        }
        lines.addAll(showsCoverage ? totals.encounters().lines() : List.of());
        lines.addAll(hasHedges ? hedges.lines() : List.of());
        totals.failed()
                .forEach(outcome -> outcome.violations().stream()
                        .limit(VIOLATIONS_SHOWN)
                        .forEach(violation -> lines.add(totals.label(outcome) + ": " + violation)));
        return lines;
    }
}
