package io.lockstep.bots.compare;

import com.typesafe.config.ConfigException;
import io.aeron.driver.MediaDriver;
import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.backtest.project.CachedWarmUp;
import io.lockstep.bots.supervisor.EdgeClient;
import io.lockstep.bots.supervisor.EdgeCommand;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.edge.people.LocalKey;
import io.lockstep.edge.shadows.ShadowReport;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.history.command.CacheOption;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.strategies.StrategyJars;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep shadow}. */
@Command(
        name = "lockstep shadow",
        version = Release.NAME,
        header = "Runs a new version of a jar or bot beside the live one, with simulated fills.",
        description = {
            "Starts from the live version's positions and state, and follows the cell's log until it is stopped (SIGTERM, Ctrl-C)."
                    + " The dashboard compares both versions. It cannot send orders: it needs a principal with the role READER, and an API key with"
                    + " only the rights read and run.",
            "",
            "  lockstep shadow my-trend trend-2.jar --slippage 2bp",
            ""
        })
public final class ShadowMain extends EdgeCommand {
    private static final int MAX_FAILURE_LENGTH = 4_000;
    private static final int MAX_NAME_LENGTH = 200;

    @Parameters(index = "0", paramLabel = "STRATEGY", description = "The name of the live strategy or bot.")
    private String strategy = "";

    @Parameters(
            index = "1",
            paramLabel = "PATH",
            description = "The new version: a jar, FILE.py, FILE.py:CLASS, or a folder with bot.py.")
    private Path file = Path.of("");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The shadow's name in the dashboard (default: its file and parameters).")
    private @Nullable String name;

    @Option(
            names = "--param",
            paramLabel = "NAME=VALUE",
            description =
                    "A parameter of the new version (default: a jar's live value, or a bot's default). May be repeated.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--timeframe",
            paramLabel = "DURATION",
            description = "Replace a bot's time frame, as bot run does.")
    private @Nullable String timeframe;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "The deployment file (default: lockstep.conf), or the settings that differ from ops/config/operator.conf.")
    private @Nullable Path config;

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Changes one of those settings (default: principal=reader). May be repeated.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--offline",
            description = "Take bars that the live version lacks from the history cache, without downloading.")
    private boolean isOffline;

    @Mixin
    private final CacheOption cache = new CacheOption();

    @Mixin
    private final SimulationOptions options = new SimulationOptions();

    /** Receives the failures of observers, and an empty value on a signal. */
    private final BlockingQueue<Optional<Throwable>> ends = new LinkedBlockingQueue<>();

    public static void main(String[] args) {
        System.exit(ArchiveMain.handled(new CommandLine(new ShadowMain())).execute(args));
    }

    @Override
    protected @Nullable Path configFile() {
        return config;
    }

    @Override
    protected LocalKey localKey() {
        return LocalKey.SHADOW;
    }

    @Override
    protected void execute(EdgeClient edge) throws IOException {
        options.fills.validate();
        if (name != null && (name.isBlank() || name.length() > MAX_NAME_LENGTH)) {
            throw new IllegalArgumentException("--name must have 1 to " + MAX_NAME_LENGTH + " characters");
        }
        final Path deployment = Project.settingsFile(config);
        final ObservedLog log = log(deployment);
        final ShadowPublisher publisher =
                new ShadowPublisher(edge, deployment == null ? null : FirmFile.cellOf(deployment), this::print);
        final HistorySource history =
                new CachedWarmUp.Cache().open(cache.folder(), null, deployment, !isOffline, this::warn);
        try (ShutdownSignalBarrier _ = new ShutdownSignalBarrier(() -> ends.add(Optional.empty()));
                ShadowCode code = new ShadowCode(file, parameters, timeframe, options, this::warn);
                RuntimeDirectory runtime = new RuntimeDirectory("shadow");
                MediaDriver driver = EmbeddedDriver.launchCalm(runtime)) {
            print("reading the log until it has the current balances and prices of " + strategy);
            final ShadowFollower follower = new ShadowFollower(
                    strategy,
                    ProcessClock.epochNs(),
                    live -> new Shadow(live, name == null ? code.label() : name, code, options.fills, history),
                    failure -> ends.add(Optional.of(failure)));
            Throwable failure;
            do {
                try (Observer _ = new Observer(
                        log, driver.aeronDirectoryName(), StrategyJars.NONE, follower, (_, _, _) -> {}, follower)) {
                    failure = publishUntilEnd(follower, publisher);
                }
            } while (EventStreamException.isLostHistory(failure));
            finish(follower.report(), failure, publisher);
        }
    }

    private ObservedLog log(@Nullable Path deployment) {
        try {
            final OperatorConfig cell = OperatorConfig.load(
                    deployment,
                    Stream.concat(Stream.of("principal=reader"), settings.stream())
                            .toList());
            final Principals.Principal principal = cell.principals().read().require(cell.principal());
            if (principal.role() != Role.READER) {
                throw new IllegalArgumentException("a shadow's principal must have the role READER, but "
                        + principal.name() + " is " + principal.role() + ": use --set principal=reader");
            }
            return new ObservedLog(cell.cluster(), principal, Long.MAX_VALUE);
        } catch (IOException | ConfigException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + (settings.isEmpty() ? "" : ". The strategy's parameters are set with --param"), e);
        }
    }

    /** Returns the observer's failure, or null after a signal. */
    private @Nullable Throwable publishUntilEnd(ShadowFollower follower, ShadowPublisher publisher) {
        try {
            while (true) {
                final Optional<Throwable> end = ends.poll(1, TimeUnit.SECONDS);
                if (end != null) {
                    return end.orElse(null);
                }
                Optional.ofNullable(follower.report()).ifPresent(publisher::publish);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private static void finish(@Nullable ShadowReport last, @Nullable Throwable failure, ShadowPublisher publisher)
            throws IOException {
        final String message =
                failure == null ? null : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        if (last != null) {
            publisher.publish(
                    message == null
                            ? last.with(ShadowReport.State.STOPPED, null)
                            : last.with(
                                    ShadowReport.State.FAILED,
                                    message.substring(0, Math.min(message.length(), MAX_FAILURE_LENGTH))));
        }
        if (failure instanceof IllegalArgumentException invalid && last == null) {
            throw invalid;
        } else if (failure != null) {
            throw new IOException(message, failure);
        }
    }
}
