package io.lockstep.backtest;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.archivetools.grid.Cores;
import io.lockstep.archivetools.grid.Grid;
import io.lockstep.backtest.cell.BacktestWorkers;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.page.ReportFolder;
import io.lockstep.backtest.page.SampleFiles;
import io.lockstep.backtest.report.ResultJson;
import io.lockstep.backtest.report.SearchJson;
import io.lockstep.backtest.report.SearchSummary;
import io.lockstep.backtest.report.Summary;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.SampleListener;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.Plan;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.backtest.search.Search;
import io.lockstep.backtest.search.SearchPart;
import io.lockstep.backtest.search.TrialService;
import io.lockstep.codecs.Release;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.command.ReadArguments;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code ./lockstep backtest}: runs strategies on historical market data. */
@Command(
        name = "lockstep backtest",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Backtests strategies on historical market data.",
        description = {"Runs the engine, order gateway and paper venue of a live cell in one process, in virtual time."
        },
        footer = {
            "",
            "Examples:",
            "  lockstep backtest --deployment --from 2024-01-01",
            "  lockstep backtest --strategy my.jar --symbol BTCUSDT,ETHUSDT --from 2024-01-01",
            "  lockstep backtest --bot cross.py --source candles --param fast=20",
            "  lockstep backtest --strategy market-maker --source usdm_btcusdt_20240808.gz",
            "  lockstep backtest --strategy momentum --source recordings \\",
            "      --symbol BTCUSDT.usdm --param thresholdPpm=20",
            "  lockstep backtest --strategy my.jar --source candles \\",
            "      --from 2021-06-01 --warm-up 30d --report result",
            "  lockstep backtest --cell my-cell.conf --strategy my.jar --source candles",
            "  lockstep backtest --source data --from 2026-12-23 --param my-dips.buyBelowBp=10..50..10",
            "",
            "Exit codes: 0 at least one fill, 1 no fill, 2 invalid options, unreadable data, or an error in the bot."
        })
public final class BacktestMain implements Callable<Integer> {
    @Mixin
    private final Arguments arguments = new Arguments();

    @Mixin
    private final CacheArguments cached = new CacheArguments();

    @Mixin
    private final ReadArguments reading = new ReadArguments();

    @Mixin
    private final SearchArguments searching = new SearchArguments();

    @Mixin
    private final SplitArguments split = new SplitArguments();

    @Option(
            names = "--progress",
            negatable = true,
            description =
                    "Show the progress of a long run on standard error (default: yes, except with --json outside a terminal).")
    private @Nullable Boolean showsProgress;

    /** The socket of Python's {@code lockstep.optimize}. */
    @Option(names = "--trials-from", hidden = true)
    private @Nullable Path optimizer;

    /** Whether the optimiser needs all trades of each trial. */
    @Option(names = "--trial-trades", hidden = true)
    private boolean listsAllTrades;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return ArchiveMain.handled(new CommandLine(new BacktestMain()));
    }

    @Override
    public Integer call() {
        try {
            return run();
        } catch (IOException e) {
            return fail(MarketFiles.message(e));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            return fail(String.valueOf(e.getMessage()));
        }
    }

    private int fail(String why) {
        spec.commandLine().getErr().println("lockstep backtest: " + why);
        return 2;
    }

    private void warn(String warning) {
        spec.commandLine().getErr().println("lockstep backtest: warning: " + warning);
    }

    private int run() throws IOException {
        final Grid grid = Grid.ofAnySize(arguments.parameters);
        final Search.Options searchOptions = searching.options(grid);
        split.check(searchOptions, arguments.report != null);
        if (searchOptions != null && split.isMerge()) {
            return report(Search.merge(
                    searchOptions,
                    split.files(spec.commandLine().getParseResult()).readAll()));
        }
        final Backtest.Span span = Setup.span(arguments);
        arguments.deployment.apply(arguments);
        arguments.lastDay.print(span.fromNs(), span.toNs(), ChronoUnit.NANOS);
        final PairRule pairList = Setup.pairList(arguments);
        final PastMarket data =
                arguments.bot.open(arguments, () -> cached.open(arguments, span, reading.options(), this::warn));
        ExchangeOption.unused(arguments.configuredExchanges(), data.instruments())
                .forEach(this::warn);
        final Plan plan = Setup.plan(arguments, grid.fixed(), data, this::warn)
                .with(arguments.margin.terms(arguments.bot.freqtrade(), data.instruments()))
                .selectingBy(pairList);
        final PastMarket market = data.forBars(() -> TrialCell.barLengthsNs(data.instruments(), plan));
        if (arguments.worker == null) {
            return run(market, plan, searchOptions, span);
        }
        final int size = searchOptions == null ? 1 : Cores.threads(searchOptions.sample(), Search.BYTES_EACH);
        try (BacktestWorkers workers = new BacktestWorkers(arguments.worker, size, this::warn)) {
            return run(market, plan.with(workers.serving(plan.strategies())), searchOptions, span);
        }
    }

    private int run(PastMarket market, Plan plan, Search.@Nullable Options searchOptions, Backtest.Span span)
            throws IOException {
        if (optimizer != null) {
            TrialService.serve(
                    optimizer,
                    market,
                    plan.reportingTo(listsAllTrades ? SampleListener.NONE : null),
                    span,
                    result -> ResultJson.of(
                            result, command(), listsAllTrades ? result.trades().all() : List.of()));
            market.warnings().forEach(spec.commandLine().getOut()::println);
            return 0;
        }
        if (searchOptions != null) {
            return search(market, plan, searchOptions, span);
        }
        final Result result;
        try (ProgressReport progress = progress();
                SampleFiles samples = arguments.report == null ? null : new SampleFiles(arguments.report)) {
            result = Backtest.play(market, List.of(plan.reportingTo(samples)), span, _ -> {}, progress::onBacktest)
                    .getFirst();
        }
        final PrintWriter out = spec.commandLine().getOut();
        if (arguments.isJson) {
            out.println(ResultJson.of(result, command()));
            out.flush();
        } else {
            Summary.print(result, out);
        }
        if (arguments.report != null) {
            final Path page = ReportFolder.write(arguments.report, result, market, command());
            spec.commandLine().getErr().println("report: " + page);
        }
        return result.dealing().fills() > 0 ? 0 : 1;
    }

    private ProgressReport progress() {
        return new ProgressReport(
                spec.commandLine().getErr(),
                ProgressReport.Style.of(showsProgress, arguments.isJson),
                System::nanoTime);
    }

    private int search(PastMarket market, Plan plan, Search.Options options, Backtest.Span span) throws IOException {
        final int threads = Cores.threads(options.sample(), Search.BYTES_EACH);
        final SplitArguments.Part own = Objects.requireNonNullElse(split.part(), new SplitArguments.Part(0, 1));
        final SearchPart part;
        try (ProgressReport progress = progress()) {
            part = Search.runPart(market, plan, options, span, threads, progress::onSearch, own.index(), own.count());
        }
        if (split.part() == null) {
            return report(Search.merge(options, List.of(part)));
        }
        final ParseResult command = spec.commandLine().getParseResult();
        final Path file = split.files(command).write(part, SplitArguments.inputs(command));
        spec.commandLine().getErr().println("wrote " + part.trials().size() + " combinations to " + file);
        return 0;
    }

    private int report(Search search) throws IOException {
        final PrintWriter out = spec.commandLine().getOut();
        if (arguments.isJson) {
            out.println(SearchJson.of(search, command()));
            out.flush();
        } else {
            SearchSummary.print(search, out);
        }
        if (arguments.report != null) {
            spec.commandLine().getErr().println("report: " + ReportFolder.write(arguments.report, search, command()));
        }
        return search.trials().getFirst().fills() > 0 ? 0 : 1;
    }

    /** The command line, quoted for a shell, which reproduces the result. */
    private String command() {
        final boolean isInClone = Files.isRegularFile(Path.of("lockstep"));
        return (isInClone ? "./" : "") + "lockstep backtest "
                + spec.commandLine().getParseResult().originalArgs().stream()
                        .map(BacktestMain::quoted)
                        .collect(Collectors.joining(" "));
    }

    private static String quoted(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
