package io.lockstep.bots.run;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.backtest.project.CachedWarmUp;
import io.lockstep.backtest.project.SyntheticWarmUp;
import io.lockstep.codecs.Release;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.history.RecentCandles;
import io.lockstep.history.command.CacheOption;
import io.lockstep.history.download.Clock;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Project;
import io.lockstep.python.BotProcess;
import io.lockstep.python.BotSpec;
import io.lockstep.python.FreqtradeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bot run}. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Runs a Python bot on a running cell, until it is stopped (SIGTERM, Ctrl-C).",
        description = {
            "Registers the bot as a strategy, warms it up from the history cache, and starts it. After a crash it continues from its"
                    + " checkpoint in the log. A second copy stands by. Uses the principal bot-NAME if there is one, and otherwise an operator."
        },
        footer = {
            "",
            "Example: lockstep bot run cross.py --param fast=20 --param capital=5000",
            "",
            "Exit codes: 0 stopped on request, 1 an error in the bot's code, 2 it could not start, 3 fenced by another copy,"
                    + " 4 Python or the connection was lost."
        })
public final class RunCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE.py", description = "The bot. FILE.py:CLASS selects one of several.")
    private Path file = Path.of("");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "The bot's name in the cell, which its position and state belong to (default: from its class).")
    private @Nullable String name;

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description =
                    "A parameter of the bot; capital, maxSignalAgeNs or heartbeatTimeoutNs; or else a setting of ops/config/operator.conf. May be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--param", paramLabel = "NAME=VALUE", description = "Like --set, but never a setting.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "The deployment file (default: lockstep.conf), or the settings that differ from ops/config/operator.conf.")
    private @Nullable Path config;

    @Option(
            names = "--account",
            split = ",",
            paramLabel = "N",
            description = "Trade only on these accounts (default: any).")
    private List<Integer> accounts = new ArrayList<>();

    @Option(
            names = "--timeframe",
            paramLabel = "DURATION",
            description = "Replace the bot's time frame, such as 1h by 5s, to try it out.")
    private @Nullable String timeframe;

    @Option(names = FreqtradeConfig.OPTION, paramLabel = "FILE", description = FreqtradeConfig.HELP)
    private @Nullable Path freqtradeConfig;

    @Option(names = "--keep-stopped", description = "Do not start a strategy that an operator has stopped.")
    private boolean keepsStopped;

    @Option(
            names = "--offline",
            description = "Warm up from the history cache as it is, without downloading what it lacks.")
    private boolean isOffline;

    @Option(names = "--synthetic", description = "Warm up with generated candles, for a cell on the synthetic market.")
    private boolean isSynthetic;

    @Mixin
    private final CacheOption cache = new CacheOption();

    @Option(
            names = "--history-config",
            paramLabel = "FILE",
            description = "The settings that differ from ops/config/history.conf.")
    private @Nullable Path historyConfig;

    @Option(
            names = "--history-server",
            paramLabel = "NAME:URL",
            description = "Download the warm-up from this server, in place of the exchange.")
    private String historyServer = "";

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    @Override
    public Integer call() {
        final CompletableFuture<BotStopped> end = new CompletableFuture<>();
        // The barrier keeps the JVM alive until the lease has been released.
        try (ShutdownSignalBarrier _ =
                new ShutdownSignalBarrier(() -> end.complete(new BotStopped(BotStopped.ON_REQUEST, "stopped")))) {
            return run(end);
        }
    }

    private int run(CompletableFuture<BotStopped> end) {
        try (BotProcess python = BotProcess.start(file, freqtradeConfig)) {
            final BotDefinition definition = BotDefinition.of(python.spec(), name, timeframe);
            new BotSession(python, definition, options(python.spec(), definition.name()), this::print, end.copy())
                    .run();
            return BotStopped.ON_REQUEST;
        } catch (BotStopped e) {
            if (e.isRestored()) {
                print(e.getMessage() + ": restarting the bot from its checkpoint in that log");
                keepsStopped = true;
                return run(end);
            }
            return e.exitCode() == BotStopped.ON_REQUEST ? e.exitCode() : report(e.getMessage(), e.exitCode());
        } catch (IOException | IllegalArgumentException | ConfigException e) {
            return report(e.getMessage(), BotStopped.CANNOT_START);
        }
    }

    private BotSession.Options options(BotSpec spec, String bot) throws IOException {
        final BotSettings values = BotSettings.of(spec, parameters, settings);
        final Path settingsFile = Project.settingsFile(config);
        final Config operator;
        try {
            operator = ConfigFiles.load("operator", settingsFile, values.operatorSettings());
        } catch (ConfigException e) {
            final String hint =
                    values.operatorSettings().isEmpty() ? "" : ". The bot's parameters are " + BotSettings.names(spec);
            throw new IllegalArgumentException(e.getMessage() + hint, e);
        }
        final HistorySettings history = HistorySettings.forWarmUp(
                        historyConfig,
                        settingsFile,
                        cache.folder() == null ? List.of() : List.of("cache=" + cache.folder()))
                .at(historyServer);
        return new BotSession.Options(
                OperatorConfig.load(settingsFile, values.operatorSettings()).forBot(bot),
                operator.getString("strategies"),
                values,
                accounts,
                isSynthetic
                        ? SyntheticWarmUp.atStartPrices(history.cache(), this::print)
                        : new CachedWarmUp(
                                new RecentCandles(history, isOffline, Clock.SYSTEM, this::print), this::print),
                keepsStopped,
                operator.getBoolean("require-choices"));
    }

    private void print(String line) {
        command.commandLine().getOut().println(line);
        command.commandLine().getOut().flush();
    }

    private int report(@Nullable String message, int exitCode) {
        command.commandLine().getErr().println(command.qualifiedName() + ": " + message);
        command.commandLine().getErr().flush();
        return exitCode;
    }
}
