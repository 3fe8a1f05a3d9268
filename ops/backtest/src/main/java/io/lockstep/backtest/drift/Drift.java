package io.lockstep.backtest.drift;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.log.DelegatingListener;
import io.lockstep.archivetools.log.EntryListener;
import io.lockstep.archivetools.log.LogFrames;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.archivetools.range.LogRange;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.fork.ForkedCell;
import io.lockstep.backtest.fork.LiveStrategy;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/** Compares the live trading of a strategy's last version with its backtest on the same log. */
public final class Drift {
    private static final long STRIDE_BYTES = 1 << 20;

    private final History history;
    private final LivePeriod period;
    private final LivePeriod.Recorded live;
    private final LiveStrategy start;

    /** Replays the live side. */
    public Drift(History history, LogRange range, String strategy) throws IOException {
        this.history = history;
        period = new LivePeriod(history, range, strategy);
        live = period.finish();
        start = LiveStrategy.require(history.at(live.position, new Watcher() {}).state(), strategy);
    }

    /** The strategy at the start of the period. */
    public LiveStrategy start() {
        return start;
    }

    /** Runs the backtest. Several threads may call it at once. */
    public Simulation backtest(
            StrategyFactory code, PerExchange<Fees> fees, PerExchange<Latency.Bounds> latency, Runnable checkStopped)
            throws IOException {
        final ForkedCell cell = new ForkedCell(
                start, new ForkedCell.Version(start.slot().kind(), start.shardIds(), code, Map.of()), fees, latency);
        final Simulation simulation = new Simulation(cell, fees);
        cell.start(live.startNs, simulation.activity.listener());
        final LogReader reader = LogReader.behind(live.position, history.archive(), true);
        final LogFrames frames = new LogFrames(new Entries(cell));
        for (final Map.Entry<Long, Map<String, Long>> change : live.parameters.entrySet()) {
            read(reader, change.getKey(), frames, checkStopped);
            change.getValue().forEach(cell::set);
        }
        read(reader, period.endPosition(), frames, checkStopped);
        simulation.activity.account().sample(cell.nowNs());
        return simulation;
    }

    private static void read(LogReader reader, long end, LogFrames frames, Runnable checkStopped) throws IOException {
        while (reader.position() < end && reader.read(Math.min(end, reader.position() + STRIDE_BYTES), frames)) {
            checkStopped.run();
        }
    }

    /** A finished backtest. */
    public final class Simulation {
        private final Activity activity = new Activity(start.slot().name());
        private final ForkedCell cell;
        private final PerExchange<Fees> fees;

        private Simulation(ForkedCell cell, PerExchange<Fees> fees) {
            this.cell = cell;
            this.fees = fees;
        }

        public DriftPage compare(List<String> callersNotes) {
            final List<String> notes = new ArrayList<>(callersNotes);
            if (start.slot().state() == StrategyState.RUNNING && !start.canResume()) {
                notes.add(
                        "The strategy was already running at the start. The backtest began without its resting orders, and called its start callback.");
            }
            if (cell.failure() != null) {
                notes.add("The backtest stopped trading: " + cell.failure() + ".");
            }
            return new DriftPage(
                    DriftReport.of(period.strategy(), live.startNs, live.activity, activity, fees, notes),
                    live.activity.account().curve(),
                    activity.account().curve());
        }
    }

    private static final class Entries extends DelegatingListener {
        private final ForkedCell cell;

        Entries(ForkedCell cell) {
            super(new EntryListener() {
                @Override
                protected void onEntry(long position, long timeNs) {
                    cell.advance(timeNs);
                }
            });
            this.cell = cell;
        }

        @Override
        public void onMessage(long position, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length) {
            cell.advance(timeNs);
            cell.onMessage(sessionId, buffer, offset, length);
        }

        @Override
        public void onSessionClosed(long position, long timeNs, long sessionId) {
            cell.advance(timeNs);
            cell.onSessionClosed(sessionId);
        }
    }
}
