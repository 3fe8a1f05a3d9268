package io.lockstep.cell.demo;

import io.lockstep.cell.CellFiles;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.OwnStrategies;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.history.command.CacheOption;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep demo}. */
@Command(
        name = "lockstep demo",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Runs a whole cell on this machine, in separate processes: three cluster members, a market"
                    + " data feed, two order gateways with ZooKeeper, and a paper venue. Keys: k kills the leader, g"
                    + " kills the active order gateway, q quits."
        },
        footer = {
            "",
            "Durations are written like 500ms, 60s, 5m or 1h.",
            "Exit codes: 0 passed; 1 an order was lost or duplicated, members differ, or a pair was"
                    + " unhedged; 2 it could not run."
        })
public final class DemoMain implements Callable<Integer> {

    private static final Set<String> FIRM_OPTIONS =
            Set.of("--cells", "--for", "--seed", "--speed", "--data-dir", "--report", "--headless");
    private static final long ROUND_MILLIS = 20;
    private static final long DRAW_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long TELL_NS = TimeUnit.SECONDS.toNanos(5);

    @Option(
            names = "--source",
            paramLabel = "SOURCE",
            defaultValue = "synthetic",
            description = {
                "Market data: synthetic; binance, okx or bybit for live prices; or file:PATH[,PATH…] for raw"
                        + " recordings (default: ${DEFAULT-VALUE})."
            })
    @SuppressWarnings("NullAway.Init")
    private String source;

    @Option(
            names = "--venue",
            paramLabel = "NAME",
            description = {
                "Protocol of the paper venue: binance, okx or bybit (default: that of --source, otherwise binance)."
            })
    private @Nullable String venue;

    @Option(
            names = "--strategy",
            paramLabel = "NAME",
            description = "Run only the strategies of ops/config/cell-NAME.conf, for example spot-perp.")
    private @Nullable String strategy;

    @Option(
            names = "--strategy-jar",
            paramLabel = "FILE",
            description = "Run only the strategies of this jar: ops/docs/strategies/strategy.md.")
    private @Nullable Path strategyJar;

    @Option(
            names = {"--param", "--set"},
            paramLabel = "NAME=VALUE",
            description = "With --strategy-jar or --bot: sets a parameter, as in cell.conf; may be repeated.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--speed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Speed of the market: 1 is as recorded, max as fast as possible (default: ${DEFAULT-VALUE}).")
    @SuppressWarnings("NullAway.Init")
    private String speed;

    @Option(
            names = "--gateways",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of order gateways: 2, one of which stands by, or 1 (default: ${DEFAULT-VALUE}).")
    private int gateways;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "Stop after this time (default: run until stopped).")
    private @Nullable Duration duration;

    @Option(
            names = "--kill-leader-at",
            paramLabel = "DURATION",
            description = "Kill the leader (kill -9) this long after trading started; may be repeated.")
    private List<Duration> killLeaderAt = new ArrayList<>();

    @Option(
            names = "--kill-gateway-at",
            paramLabel = "DURATION",
            description =
                    "Kill the order gateway that trades (kill -9) this long after trading started; may be repeated.")
    private List<Duration> killGatewayAt = new ArrayList<>();

    @Option(names = "--headless", description = "Print lines of text instead of a screen. Default without a terminal.")
    private boolean headless;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for logs and data; must be new or empty (default: a temporary directory).")
    private @Nullable Path dataDir;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed of the synthetic market (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(names = "--report", paramLabel = "FILE", description = "Also write the report to this file as JSON.")
    private @Nullable Path report;

    @Option(
            names = "--cells",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Run up to 4 cells under firm-wide risk limits. Combines with --for, --seed, --speed, --data-dir and --report.")
    private int cells;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Mixin
    private final DemoCellOptions cellOptions = new DemoCellOptions();

    @Mixin
    private final DemoPython.Options python = new DemoPython.Options();

    @Mixin
    private final CacheOption cache = new CacheOption();

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new DemoMain())
                .registerConverter(Duration.class, new Durations())
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Override
    public Integer call() {
        try {
            return cells == 1 ? run(options()) : firmDemo().run();
        } catch (IOException | RuntimeException e) {
            System.err.println("lockstep demo: " + e.getMessage());
            return 2;
        }
    }

    DemoOptions options() throws IOException {
        if (gateways < 1 || gateways > 2) {
            throw new IOException("--gateways must be 1 or 2, but is " + gateways);
        }
        final boolean isHeadless = headless || !Screen.isPossible();
        if (isHeadless && duration == null) {
            throw new IOException("a headless demo needs a duration: add --for 60s, for example");
        }
        if (python.hasBot() && (strategy != null || strategyJar != null)) {
            throw new IOException("--bot cannot be combined with --strategy or --strategy-jar");
        } else if (strategy != null && strategyJar != null) {
            throw new IOException("--strategy and --strategy-jar cannot be combined");
        } else if (!parameters.isEmpty() && strategyJar == null && !python.hasBot()) {
            throw new IOException("--param needs --strategy-jar or --bot");
        }
        if (strategy != null && cellOptions.hasFile()) {
            throw new IOException("--strategy and --cell cannot be combined");
        }
        final OwnStrategies own = strategyJar == null ? null : OwnStrategies.of(strategyJar, parameters);
        final DemoPython pythonCode = python.load(parameters, own != null);
        final Path directory = emptyDirectory();
        final DemoCellOptions.Choice choice =
                cellOptions.choose(CellFiles.load(cellName(own), Files.createDirectories(directory)), own, pythonCode);
        return new DemoOptions(
                DemoCellOptions.source(source, choice.cell()),
                cellName(own),
                own,
                speed,
                gateways,
                duration,
                killLeaderAt,
                killGatewayAt,
                isHeadless,
                directory,
                seed,
                report,
                choice,
                cache.folder());
    }

    private Path emptyDirectory() throws IOException {
        final Path directory = dataDir == null ? Files.createTempDirectory("lockstep-demo-") : dataDir;
        if (Files.exists(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                if (files.iterator().hasNext()) {
                    throw new IOException(directory + " is not empty: the demo needs a new or empty directory");
                }
            }
        }
        return directory;
    }

    FirmDemo firmDemo() throws IOException {
        if (cells < 1 || cells > FirmDemo.MAX_CELLS) {
            throw new IOException("--cells must be 1 to " + FirmDemo.MAX_CELLS + ", but is " + cells);
        } else if (duration == null && (headless || !Screen.isPossible())) {
            throw new IOException("a headless demo needs a duration: add --for 60s, for example");
        }
        for (final OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            if (!FIRM_OPTIONS.contains(option.longestName())) {
                throw new IOException("--cells and " + option.longestName()
                        + " cannot be combined: use lockstep init --cells, and edit its file");
            }
        }
        return new FirmDemo(cells, emptyDirectory(), duration, seed, speed, report);
    }

    /** The NAME of the cell-NAME.conf to run. */
    private @Nullable String cellName(@Nullable OwnStrategies own) throws IOException {
        final Exchange exchange = exchange();
        if (!exchange.equals(VenueRegistry.DEFAULT)) {
            return exchange.name();
        }
        return strategy == null && own == null && !python.hasBot() && !cellOptions.hasFile()
                ? DemoOptions.DEMO_CELL
                : strategy;
    }

    /** The exchange whose protocol the paper venue uses. Any but the default has its own cell-NAME.conf. */
    private Exchange exchange() throws IOException {
        final Exchange recorded = FeedFactory.recordedExchanges(source).stream()
                .min(Comparator.comparing(each -> !each.name().equals(venue)))
                .orElse(VenueRegistry.DEFAULT);
        final Exchange ofSource = Objects.requireNonNullElse(LiveFeeds.exchange(source), recorded);
        final Exchange exchange = venue == null ? ofSource : VenueRegistry.find(venue);
        if (exchange == null) {
            throw new IOException("--venue must be one of " + VenueRegistry.names() + ", but is \"" + venue + "\"");
        }
        if (!ofSource.equals(exchange) && !ofSource.equals(VenueRegistry.DEFAULT)) {
            throw new IOException(
                    "--source " + source + " has no instruments of " + exchange.title() + ": remove --venue");
        }
        if (strategy != null && !exchange.equals(VenueRegistry.DEFAULT)) {
            throw new IOException("--strategy " + strategy + " trades at " + VenueRegistry.DEFAULT.title()
                    + ", and the cell for " + exchange.title() + " has its own strategies: remove --strategy");
        }
        return exchange;
    }

    private static int run(DemoOptions options) throws IOException {
        try (DemoRun run = new DemoRun(options)) {
            if (options.headless()) {
                runHeadless(run);
            } else {
                runOnScreen(run);
            }
            final CellReport result = run.finish();
            System.out.println();
            System.out.println(result.summary());
            if (options.report() != null) {
                Files.writeString(options.report(), result.json());
                System.out.println("report: " + options.report());
            }
            System.out.println("data: " + options.dataDir());
            System.out.println("verify the logs: lockstep archive verify --data-dir " + options.dataDir());
            return result.isGood() ? 0 : 1;
        }
    }

    private static void runHeadless(DemoRun run) throws IOException {
        long toldNs = System.nanoTime();
        while (!run.isOver()) {
            run.poll();
            if (System.nanoTime() - toldNs > TELL_NS) {
                toldNs = System.nanoTime();
                System.out.println(run.status().line());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ROUND_MILLIS));
        }
    }

    private static void runOnScreen(DemoRun run) throws IOException {
        run.setOnScreen(true);
        try (Screen screen = new Screen()) {
            long drawnNs = System.nanoTime() - DRAW_NS;
            while (!run.isOver()) {
                run.poll();
                if (System.nanoTime() - drawnNs > DRAW_NS) {
                    drawnNs = System.nanoTime();
                    screen.draw(run.status());
                }
                switch (screen.key(ROUND_MILLIS)) {
                    case 'k' -> run.killLeader();
                    case 'g' -> run.killGateway();
                    case 'q', Screen.CONTROL_C, Screen.END -> {
                        return;
                    }
                    default -> {} // no key, or one that means nothing
                }
            }
        } finally {
            run.setOnScreen(false);
        }
    }
}
