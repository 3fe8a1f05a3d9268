package io.lockstep.cell.demo;

import com.typesafe.config.ConfigUtil;
import io.lockstep.backtest.project.CachedWarmUp;
import io.lockstep.backtest.project.SyntheticWarmUp;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellObserver;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.CellView;
import io.lockstep.cell.Harness;
import io.lockstep.cell.PythonService;
import io.lockstep.cell.TradingCell;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.command.PrincipalsMain;
import io.lockstep.history.RecentCandles;
import io.lockstep.history.download.Clock;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.statemachine.engine.EngineState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One run of the demo: a cell that trades, what is killed when, and what the screen shows of it. */
final class DemoRun implements AutoCloseable {
    private static final long MEMBER_RESTART_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long STATUS_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final Duration WARM_UP = Duration.ofSeconds(8);
    private static final long FIRST_QUOTE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int EVENTS = 5;
    private static final String DRAWDOWN = "750";

    /** A process that was killed and is to be started again. */
    private record Restart(CellProcess process, long atNs) {}

    private final DemoOptions options;
    private final Cell cell;
    private final DemoEdge edge;
    private final TradingCell trading;
    private final ArrayDeque<Duration> leaderKills;
    private final ArrayDeque<Duration> gatewayKills;
    private final List<Restart> restarts = new ArrayList<>();
    private final List<PythonService> python = new ArrayList<>();
    private final ArrayDeque<String> events = new ArrayDeque<>();
    private final RejectionReporter rejections = new RejectionReporter(this::say);
    private final RateMeter inputRate = new RateMeter();
    private final RateMeter orderRate = new RateMeter();
    private final long startNs;
    private boolean isOnScreen;
    private boolean isWarm;
    private List<Cell.MemberStatus> members = List.of();
    private List<String> gateways = List.of();
    private String printedLink = "";
    private long membersReadNs;

    /** Starts the cell, and waits until it trades. */
    DemoRun(DemoOptions options) throws IOException {
        this(options, options.harness());
    }

    DemoRun(DemoOptions options, Harness harness) throws IOException {
        this.options = options;
        edge = new DemoEdge(options.market());
        leaderKills = sorted(options.killLeaderAt());
        gatewayKills = sorted(options.killGatewayAt());
        say("paper trading: " + options.market());
        createPrincipals(options.dataDir());
        cell = new Cell(
                options.dataDir(),
                new Cell.Plan(
                        new Cell.Market(options.source(), options.speed(), options.seed()),
                        options.saveCell(),
                        options.own() == null
                                ? null
                                : options.own().copiedTo(options.dataDir().resolve("jars")),
                        1,
                        options.gateways(),
                        options.choice().venueSettings(),
                        List.of(),
                        harness));
        writeOperatorSettings();
        trading = new TradingCell(cell, this::say, options.quotesAtOnce(), edge.history(), new Startup());
        limitDrawdown();
        startNs = System.nanoTime();
        say(
                trading.ledger().orders() > 0
                        ? "trading"
                        : "no order yet: the strategies are running and waiting for a signal");
    }

    private final class Startup implements TradingCell.Watcher {
        @Override
        public void onObserver(CellObserver observer, String aeronDirectory) throws IOException {
            edge.open(cell, observer, aeronDirectory);
            printNewLink();
        }

        /** Otherwise the strategies' first orders are rejected. */
        @Override
        public void onShards(CellObserver observer) {
            final long endNs = System.nanoTime() + FIRST_QUOTE_NS;
            while (!observer.ask(host -> areAllLeased(host.state())) && endNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }

        private static boolean areAllLeased(EngineState state) {
            return state.shards().end() > 0
                    && IntStream.range(0, state.shards().end())
                            .mapToObj(state.shards()::find)
                            .allMatch(shard -> shard == null || shard.account().isLeased());
        }

        @Override
        public void onConfigured(Commands commands, HistorySource history) throws IOException {
            python.addAll(options.choice().python().start(cell, commands, history, DemoRun.this::say));
        }

        @Override
        public HistorySource history(CellObserver observer) {
            final Path cache = options.historyCache();
            final HistorySettings settings =
                    HistorySettings.load(null, cache == null ? List.of() : List.of("cache=" + cache));
            return VenueRegistry.find(options.source()) != null
                    ? new CachedWarmUp(
                            new RecentCandles(settings, false, Clock.SYSTEM, DemoRun.this::say), DemoRun.this::say)
                    : new SyntheticWarmUp(
                            settings.cache(),
                            options.seed(),
                            (venue, symbol) -> awaitBid(observer, venue, symbol),
                            DemoRun.this::say);
        }
    }

    /** NaN if the instrument gets no quote in time. */
    private static double awaitBid(CellObserver observer, Venue venue, String symbol) {
        final String prefix = VenueRegistry.instrumentName(venue, symbol) + "#";
        for (final long endNs = System.nanoTime() + FIRST_QUOTE_NS; endNs - System.nanoTime() > 0; ) {
            for (final CellView.ShardView shard : observer.view().shards()) {
                if (shard.name().startsWith(prefix) && shard.bid().matches("[0-9.]*[1-9][0-9.]*")) {
                    return Double.parseDouble(shard.bid());
                }
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        return Double.NaN;
    }

    /** For {@code --config} of {@code command}, {@code strategy deploy} and {@code bot run}. */
    private void writeOperatorSettings() throws IOException {
        Files.writeString(
                cell.directory().resolve("operator.conf"),
                "operator {\n  members = "
                        + cell.address().members().stream()
                                .map(ConfigUtil::quoteString)
                                .toList() + "\n  principals = "
                        + ConfigUtil.quoteString(cell.principals().toString()) + "\n  strategies = "
                        + ConfigUtil.quoteString(cell.strategyJars()) + "\n}\n");
    }

    private void limitDrawdown() throws IOException {
        final String drawdown = options.choice().cellLimits().get("drawdown");
        try {
            if (drawdown != null || options.harness() == Harness.DEFAULT_DEMO) {
                trading.commands().limit(RiskLimit.DRAWDOWN_UNITS, drawdown == null ? DRAWDOWN : drawdown);
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** A sign-in link works once, so the next one is printed as soon as the last was used. */
    private void printNewLink() {
        if (!edge.link().equals(printedLink)) {
            printedLink = edge.link();
            say("dashboard: " + printedLink);
        }
    }

    private static ArrayDeque<Duration> sorted(List<Duration> times) {
        return new ArrayDeque<>(times.stream().sorted().toList());
    }

    private void say(String event) {
        events.addLast(event);
        if (events.size() > EVENTS) {
            events.removeFirst();
        }
        if (!isOnScreen) {
            System.out.println(event);
        }
    }

    /** While a screen shows the events, they are not printed. */
    void setOnScreen(boolean onScreen) {
        isOnScreen = onScreen;
    }

    /** One round: what is due is done. */
    void poll() throws IOException {
        trading.poll();
        for (final PythonService service : python) {
            service.poll();
        }
        forgetTheWarmUp();
        if (isDue(leaderKills)) {
            killLeader();
        }
        if (isDue(gatewayKills)) {
            killGateway();
        }
        printNewLink();
        killWhatIsWished();
        restartWhatIsDue(System.nanoTime());
        final long nowNs = System.nanoTime();
        if (nowNs - membersReadNs > STATUS_NS) {
            membersReadNs = nowNs;
            members = cell.status();
            gateways = cell.gatewayRoles();
        }
        rejections.update(trading.observer().view().rejections(), nowNs);
        inputRate.sample(nowNs, trading.observer().view().inputs());
        orderRate.sample(nowNs, trading.ledger().orders());
    }

    /** The latency of the first seconds is that of the JIT compiler, so it is not shown. */
    private void forgetTheWarmUp() {
        if (!isWarm && elapsed().compareTo(WARM_UP) >= 0) {
            isWarm = true;
            trading.ledger().measureAnew();
        }
    }

    private void killWhatIsWished() throws IOException {
        final DemoEdge.Kill kill = edge.nextKill();
        if (kill == DemoEdge.Kill.LEADER && trading.leader() != null) {
            killLeader();
        } else if (kill == DemoEdge.Kill.GATEWAY) {
            killGateway();
        }
    }

    private boolean isDue(ArrayDeque<Duration> times) {
        if (times.isEmpty() || elapsed().compareTo(times.getFirst()) < 0) {
            return false;
        }
        times.removeFirst();
        return true;
    }

    private void restartWhatIsDue(long nowNs) throws IOException {
        for (Restart restart : List.copyOf(restarts)) {
            if (nowNs >= restart.atNs()) {
                restarts.remove(restart);
                restart.process().start();
                say(restart.process().name() + " restarted");
            }
        }
    }

    void killLeader() throws IOException {
        restarts.add(new Restart(trading.killLeader(), System.nanoTime() + MEMBER_RESTART_NS));
    }

    void killGateway() {
        restarts.add(new Restart(trading.killGateway(), System.nanoTime()));
    }

    /** Whether the run's time is over. */
    boolean isOver() {
        return options.duration() != null && elapsed().compareTo(options.duration()) >= 0;
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    TradingCell trading() {
        return trading;
    }

    DemoStatus status() {
        final Duration elapsed = elapsed();
        return new DemoStatus(
                String.format("%02d:%02d", elapsed.toMinutes(), elapsed.toSecondsPart()),
                trading.observer().view(),
                members,
                gateways,
                cell.feeds().stream().allMatch(CellProcess::isAlive),
                cell.venue().isAlive(),
                trading.gatewayKills(),
                trading.observer().leaderChanges(),
                Math.round(inputRate.perSecond()),
                orderRate.perSecond(),
                isWarm ? trading.ledger().tickToOrder() : null,
                options.market(),
                List.copyOf(events),
                edge.link());
    }

    void stopPython() {
        python.forEach(PythonService::close);
        python.clear();
    }

    /** Stops everything in good order. */
    CellReport finish() throws IOException {
        stopPython();
        restartWhatIsDue(Long.MAX_VALUE);
        return trading.finish();
    }

    @Override
    public void close() {
        stopPython();
        edge.close();
        trading.close();
    }

    /** Adds the principal that a shadow needs to the usual ones. */
    private static void createPrincipals(Path directory) throws IOException {
        final Path file = Files.createDirectories(directory).resolve("principals");
        if (Files.notExists(file)) {
            Principals.create(
                    file,
                    Stream.concat(PrincipalsMain.STANDARD.stream(), Stream.of("reader"))
                            .toList());
        }
    }
}
