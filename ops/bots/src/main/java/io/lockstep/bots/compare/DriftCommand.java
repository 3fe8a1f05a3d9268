package io.lockstep.bots.compare;

import io.lockstep.archivetools.cli.CommandRunner;
import io.lockstep.archivetools.cli.LogRangeOptions;
import io.lockstep.archivetools.cli.LogSource;
import io.lockstep.archivetools.cli.Progress;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.backtest.bot.ForkedBot;
import io.lockstep.backtest.cell.BacktestWorkers;
import io.lockstep.backtest.drift.Drift;
import io.lockstep.backtest.drift.DriftPage;
import io.lockstep.bots.run.BotSettings;
import io.lockstep.codecs.Release;
import io.lockstep.edge.bots.BotPackage;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.python.BotException;
import io.lockstep.python.BotProcess;
import io.lockstep.python.BotSpec;
import io.lockstep.statemachine.engine.deployment.Deployment;
import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.strategies.KeptStrategies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep report drift}. */
@Command(
        name = "drift",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Explains why a strategy's live PnL differs from its backtest.",
        description =
                "Backtests the deployed version on the market data in a member's log, and pairs the trades. The period starts when"
                        + " that version did, or at --from if that is later. The log is only read.",
        footer = {
            "",
            "  lockstep report drift my-trend --from -7d --output drift",
            "",
            "Exit codes: 0 success, 1 the log is damaged, 2 invalid options, an unreadable log, or an error in the bot."
        })
final class DriftCommand implements Callable<Integer> {
    @Parameters(paramLabel = "STRATEGY", description = "The name of a strategy or bot in the cell.")
    private String strategy = "";

    @Mixin
    private final LogSource source = new LogSource();

    @Mixin
    private final LogRangeOptions period = new LogRangeOptions();

    @Mixin
    private final SimulationOptions options = new SimulationOptions();

    @Option(
            names = "--bot",
            paramLabel = "FILE.py",
            description = "The code of a bot that was started with bot run (default: the pushed package).")
    private @Nullable Path botFile;

    @Option(
            names = {"--param", "--set"},
            paramLabel = "NAME=VALUE",
            description = "A parameter with which that bot was started. May be repeated.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = {"--output", "-o"},
            paramLabel = "FOLDER",
            description = "Write drift.html and drift.json to this folder.")
    private @Nullable Path folder;

    @Option(names = "--json", description = "Print the report as one JSON object.")
    private boolean isJson;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        return CommandRunner.run(spec, this::run);
    }

    private void checkOptions() {
        if (!spec.parent().commandLine().getParseResult().matchedOptions().isEmpty()) {
            throw new IllegalArgumentException("options must follow the word drift");
        } else if (folder != null && Files.isRegularFile(folder)) {
            throw new IllegalArgumentException("--output must be a folder, but " + folder + " is a file");
        } else if (botFile == null && !parameters.isEmpty()) {
            throw new IllegalArgumentException(
                    "--param needs --bot: the parameters of jars and pushed bots come from the log");
        }
        options.fills.validate();
    }

    private void run(LineOutput out) throws IOException {
        checkOptions();
        final History history = source.open();
        final Drift drift = new Drift(history, period.of(history), strategy);
        Progress.end();
        final DriftPage page = drift.start().isBot() ? compareBot(drift, history) : compareJar(drift, history);
        if (isJson) {
            out.println(JsonOutput.of(page.report()));
        } else {
            page.print(out::println);
        }
        if (folder != null) {
            Files.writeString(
                    Files.createDirectories(folder).resolve("drift.json"), JsonOutput.of(page.report()) + "\n");
            spec.commandLine()
                    .getErr()
                    .println("report: " + Files.writeString(folder.resolve("drift.html"), page.document()));
        }
    }

    private Drift.Simulation backtest(Drift drift, StrategyFactory code, Runnable checkStopped) throws IOException {
        return drift.backtest(code, options.fills.fees(), options.fills.latency(), checkStopped);
    }

    private DriftPage compareJar(Drift drift, History history) throws IOException {
        if (botFile != null) {
            throw new IllegalArgumentException(strategy + " is not a Python bot: leave out --bot");
        }
        final StrategyFactory jars = KeptStrategies.besideArchive(history.archive());
        try (BacktestWorkers workers = options.startWorkers(spec.commandLine().getErr()::println)) {
            return backtest(drift, workers == null ? jars : workers.serving(jars), () -> {})
                    .compare(List.of());
        }
    }

    private DriftPage compareBot(Drift drift, History history) throws IOException {
        final Deployment.Version pushed = drift.start().pushed();
        if (botFile != null) {
            return compareBot(
                    drift,
                    options.startBot(botFile),
                    parameters,
                    List.of("The log does not show whether " + botFile
                            + " and these parameters ran during the whole period."));
        } else if (pushed == null) {
            throw new IllegalArgumentException(
                    strategy
                            + " was not pushed, so the log does not have its code: add --bot FILE.py, and its parameters with --param");
        }
        final Path zip = history.archive().resolveSibling("bot-packages").resolve(pushed.digest() + ".zip");
        final byte[] content = Files.exists(zip) ? Files.readAllBytes(zip) : new byte[0];
        if (!MemberFiles.digest(content).equals(pushed.digest())) {
            throw new IOException("the package of version " + pushed.number() + ", " + zip
                    + ", is missing or damaged: select another --member, or add --bot FILE.py");
        }
        final BotPackage code = BotPackage.read(content);
        final Path directory = Files.createTempDirectory("bot-");
        try {
            code.unpack(directory);
            return compareBot(
                    drift,
                    BotProcess.startIn(directory, code.manifest().entry(), null),
                    code.manifest().params(),
                    List.of());
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private DriftPage compareBot(Drift drift, BotProcess bot, Map<String, String> values, List<String> notes)
            throws IOException {
        try (bot) {
            options.fills.defaultFees(bot.spec().fees());
            final BarPeriod[] periods =
                    Objects.requireNonNull(drift.start().slot().portfolio()).periods();
            final BotSpec configured = SimulationOptions.configure(
                    bot.spec(),
                    BotSettings.of(bot.spec(), values, Map.of()),
                    periods.length == 1 ? periods[0].lengthNs() : 0);
            final Drift.Simulation simulation = new ForkedBot(bot, configured, drift.start())
                    .backtest((code, checkStopped) -> backtest(drift, code, checkStopped));
            return simulation.compare(
                    Stream.concat(notes.stream(), warnings(bot).stream()).toList());
        }
    }

    /** Look-ahead ends a backtest with an error, but here it explains different decisions. */
    private static List<String> warnings(BotProcess bot) {
        try {
            return bot.endBacktest();
        } catch (BotException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }
}
