package io.lockstep.cell;

import io.aeron.driver.MediaDriver;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.events.stream.EventListener;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** A cell that trades: its operator, an observer of its log, and the hand that kills its parts. Used by one thread. */
public final class TradingCell implements AutoCloseable {
    /** The number of the cell: the default of gateway.conf. */
    public static final int CELL = 1;

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(120);

    /** A strategy that has a reason to trade at once has sent an order by then. */
    private static final long FIRST_ORDER_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long CHECKPOINT_NS = TimeUnit.SECONDS.toNanos(2);

    /** Not the one of operator.conf, so that people may type commands beside it. */
    private static final int OPERATOR_SOURCE = 190;

    /** Something that is to come true. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws IOException;
    }

    private final Cell cell;
    private final CellConfig config;
    private final Consumer<String> events;
    private final RuntimeDirectory runtime;
    private final MediaDriver driver;
    private final OperatorDesk desk;
    private final CellObserver observer;
    private final LedgerTail ledger;
    private final List<Long> leaderKillsNs = new ArrayList<>();
    private final List<Long> gatewayKillsNs = new ArrayList<>();

    /**
     * Starts a cell and brings its configuration into the log; its strategies trade.
     *
     * @param events is told what happens, for people
     */
    public TradingCell(Cell cell, Consumer<String> events) throws IOException {
        this(cell, events, true);
    }

    /**
     * Starts a cell and brings its configuration into the log; its strategies begin to trade.
     *
     * @param events is told what happens, for people
     * @param mustTrade whether it waits for the first order, however long that takes; strategies may have reasons to wait
     */
    public TradingCell(Cell cell, Consumer<String> events, boolean mustTrade) throws IOException {
        this(cell, events, mustTrade, null, (observer, aeronDirectory) -> {});
    }

    /** Told when the cell's log can be seen, while there is little in it. */
    @FunctionalInterface
    public interface Watcher {
        /**
         * May look from now on.
         *
         * @param aeronDirectory of a media driver that lives as long as the cell
         */
        void onObserver(CellObserver observer, String aeronDirectory) throws IOException;

        /** Members of an older build want an operator of theirs. @return whether the cell's configuration is in the log then */
        default boolean configures() throws IOException {
            return false;
        }

        /** Supplies the warm-up of portfolio strategies. */
        default HistorySource history(CellObserver observer) {
            return HistorySource.NONE;
        }

        /** The shards are defined, and no strategy has been started yet. */
        default void onShards(CellObserver observer) {}

        /** The cell's configuration is in the log. */
        default void onConfigured(Commands commands, HistorySource history) throws IOException {}
    }

    /**
     * The same with somebody who watches.
     *
     * @param follower shares the event stream of the cell's observer; may be null
     */
    public TradingCell(
            Cell cell, Consumer<String> events, boolean mustTrade, @Nullable EventListener follower, Watcher watcher)
            throws IOException {
        this.cell = cell;
        this.events = events;
        config = CellConfig.load(cell.cellFile(), List.of());
        runtime = new RuntimeDirectory("cell");
        driver = EmbeddedDriver.launchCalm(runtime);
        final Deque<AutoCloseable> opened = new ArrayDeque<>(List.of(cell, driver, runtime));
        try {
            events.accept("starting three members, the paper venue, "
                    + (cell.feeds().size() == 1 ? "the feed and " : "two feeds and ")
                    + (cell.gateways().size() == 1 ? "the order gateway …" : "two order gateways …"));
            cell.start();
            observer = new CellObserver(
                    ObservedLog.of(cell.address(), cell.principals()),
                    driver.aeronDirectoryName(),
                    cell.strategies(),
                    CELL,
                    follower);
            opened.push(observer);
            watcher.onObserver(observer, driver.aeronDirectoryName());
            events.accept("applying the cell's configuration: shards, risk limits, strategies …");
            final OperatorConfig operator =
                    new OperatorConfig(cell.address(), cell.principals(), "operator", OPERATOR_SOURCE, PATIENCE_NS);
            ledger = new LedgerTail(cell.ledger(), observer::cause);
            opened.push(ledger);
            final HistorySource history = watcher.configures() ? null : watcher.history(observer);
            if (history != null) {
                // With its own driver: the shared one sleeps for up to 16 ms in each of many round trips.
                try (OperatorDesk setup = new OperatorDesk(operator)) {
                    // An earlier run in this directory stopped its strategies when it finished.
                    new CellApply(setup, config, PATIENCE_NS, history)
                            .afterShards(() -> watcher.onShards(observer))
                            .apply(false, true);
                }
            }
            desk = new OperatorDesk(operator, driver.aeronDirectoryName());
            opened.push(desk);
            if (history != null) {
                watcher.onConfigured(commands(), history);
            }
            final long untilNs = System.nanoTime() + FIRST_ORDER_NS;
            await(
                    "the first order at the venue",
                    () -> ledger.orders() > 0 || (!mustTrade && System.nanoTime() > untilNs));
            cell.startStandbys();
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(opened);
            throw e;
        }
    }

    /** What an operator can say. */
    public Commands commands() {
        return new Commands(desk, PATIENCE_NS);
    }

    /** Lets the cell decide as the newest build that all members run. @return what became of it, for people */
    public String raiseLevel() throws IOException {
        return commands().upgrade(null);
    }

    /** Keeps the operator's session alive and reads on in the ledger. */
    public void poll() throws IOException {
        desk.poll();
        ledger.poll();
    }

    /** @throws IOException where it does not come true within two minutes */
    public void await(String what, Condition condition) throws IOException {
        final long untilNs = System.nanoTime() + PATIENCE_NS;
        while (!condition.holds()) {
            if (System.nanoTime() > untilNs) {
                throw new IOException(
                        what + ": timed out after two minutes. The processes' logs are in " + cell.logs());
            }
            poll();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /** @throws IOException where there is none for two minutes */
    public CellProcess killLeader() throws IOException {
        return endLeader(CellProcess::kill, "killed");
    }

    /** Stops the leader gracefully, as an upgrade does. It counts as a kill in the report. */
    public CellProcess stopLeader() throws IOException {
        return endLeader(CellProcess::stop, "stopped");
    }

    private CellProcess endLeader(Consumer<CellProcess> end, String outcome) throws IOException {
        await("a leader", () -> leader() != null);
        final CellProcess leader = leader();
        if (leader == null) {
            throw new IOException("the cell has lost its leader");
        }
        leaderKillsNs.add(ProcessClock.epochNs());
        end.accept(leader);
        events.accept(leader.name() + ", the leader, " + outcome);
        return leader;
    }

    /** The member that says it leads, if one does. */
    public @Nullable CellProcess leader() {
        for (Cell.MemberStatus member : cell.status()) {
            if (member.isLeader()) {
                return cell.member(member);
            }
        }
        return null;
    }

    /** When leaders were killed, in nanoseconds since the epoch. */
    public List<Long> leaderKillsNs() {
        return List.copyOf(leaderKillsNs);
    }

    /** Kills the one that has leases. */
    public CellProcess killGateway() {
        final CellProcess gateway = cell.gateway();
        gatewayKillsNs.add(ProcessClock.epochNs());
        gateway.kill();
        events.accept(gateway.name() + ", the order gateway, killed");
        return gateway;
    }

    public int gatewayKills() {
        return gatewayKillsNs.size();
    }

    public Cell cell() {
        return cell;
    }

    public CellObserver observer() {
        return observer;
    }

    public LedgerTail ledger() {
        return ledger;
    }

    /**
     * Lets every pair bring its legs back to nothing, every order come to its end and every member to the same place, stops everything, and looks at what is left:
     * the venue's ledger and the members' archives.
     */
    public CellReport finish() throws IOException {
        events.accept("stopping: strategies, then orders, then processes …");
        final long lastPosition = furthest();
        await("the observer", () -> observer.view().position() >= lastPosition);
        for (CellConfig.Strategy strategy : config.strategies()) {
            final StrategyAction end = observer.ask(host -> end(strategy, host.state()));
            if (end != null) {
                commands().tell(strategy.name(), end);
            }
        }
        final long toldPosition = furthest();
        await(
                "the exit of all pairs",
                () -> observer.view().position() >= toldPosition
                        && observer.view().exiting() == 0);
        // Strategies cancel their own orders; those of an operator would stay, as a stop order that waits for its
        // price.
        commands().cancelAll();
        await("all orders to complete", () -> observer.view().openOrders() == 0);
        awaitAgreement();
        observer.close();
        desk.close();
        cell.stop();
        events.accept("reading the venue's ledger and the members' archives …");
        return CellReport.of(cell.directory(), leaderKillsNs, gatewayKillsNs);
    }

    /** Up to where a member has the log. */
    private long furthest() {
        return cell.status().stream()
                .mapToLong(Cell.MemberStatus::position)
                .max()
                .orElse(0);
    }

    /** What ends a strategy; null where people ended it already. A pair cannot close where they halted trading. */
    private static @Nullable StrategyAction end(CellConfig.Strategy strategy, EngineState state) {
        final StrategySlot slot = state.strategies().find(strategy.id());
        final boolean closes = strategy.isPair() && !isHalted(state);
        return switch (slot == null ? StrategyState.RUNNING : slot.state()) {
            case STOPPED -> null;
            case FAULTED -> StrategyAction.STOP;
            case EXITING -> closes ? null : StrategyAction.STOP;
            case RUNNING, PAUSED -> closes ? StrategyAction.GRACEFUL_EXIT : StrategyAction.STOP;
        };
    }

    /** All of it, or a part. */
    private static boolean isHalted(EngineState state) {
        for (final Scope kind : Scope.values()) {
            for (int id = 0; id < state.scopes().end(kind); id++) {
                final RiskScope scope = state.scopes().find(kind, id);
                if (scope != null && scope.state() == TradingState.HALTED) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A member that has just come back may miss a checkpoint, so there are several. */
    private void awaitAgreement() throws IOException {
        final long position = observer.position();
        final long[] askedNs = {System.nanoTime() - CHECKPOINT_NS};
        await("the agreement of all members", () -> {
            if (System.nanoTime() - askedNs[0] >= CHECKPOINT_NS) {
                askedNs[0] = System.nanoTime();
                commands().checkpoint();
            }
            return observer.view().agreedPosition() >= position;
        });
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(observer, ledger, desk, cell, driver, runtime);
    }
}
