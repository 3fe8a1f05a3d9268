package io.lockstep.cell.demo;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.TradingCell;
import io.lockstep.codecs.log.RiskLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One run of the demo: a cell that trades, what is killed when, and what the screen shows of it. */
final class DemoRun implements AutoCloseable {
    private static final long MEMBER_RESTART_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long STATUS_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final Duration WARM_UP = Duration.ofSeconds(8);
    private static final int EVENTS = 5;
    private static final String DAILY_LOSS = "500";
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
    private final ArrayDeque<String> events = new ArrayDeque<>();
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
        this.options = options;
        edge = new DemoEdge(options.market());
        leaderKills = sorted(options.killLeaderAt());
        gatewayKills = sorted(options.killGatewayAt());
        say("paper trading: " + options.market());
        cell = new Cell(
                options.dataDir(),
                new Cell.Plan(
                        new Cell.Market(options.source(), options.speed(), options.seed()),
                        options.strategy(),
                        options.own(),
                        1,
                        options.gateways(),
                        List.of(),
                        List.of()));
        trading =
                new TradingCell(cell, this::say, options.quotesAtOnce(), edge.history(), (observer, aeronDirectory) -> {
                    edge.open(cell, observer, aeronDirectory);
                    printNewLink();
                });
        if (DemoOptions.DEMO_CELL.equals(options.strategy())) {
            limitLosses();
        }
        startNs = System.nanoTime();
        say(
                trading.ledger().orders() > 0
                        ? "trading"
                        : "no order yet: the strategies are running and wait for a signal");
    }

    private void limitLosses() throws IOException {
        try {
            trading.commands().limit(RiskLimit.DAILY_LOSS_UNITS, DAILY_LOSS);
            trading.commands().limit(RiskLimit.DRAWDOWN_UNITS, DRAWDOWN);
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
                say(restart.process().name() + " started again");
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

    /** Stops everything in good order. */
    CellReport finish() throws IOException {
        restartWhatIsDue(Long.MAX_VALUE);
        return trading.finish();
    }

    @Override
    public void close() {
        edge.close();
        trading.close();
    }
}
