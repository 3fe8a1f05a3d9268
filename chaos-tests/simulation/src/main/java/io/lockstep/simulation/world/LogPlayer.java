package io.lockstep.simulation.world;

import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/** An engine that is given a log, entry by entry: a member's, or a replay's. */
public final class LogPlayer {
    private final StrategyFactory strategies;
    private final EngineHost host;
    private final Set<Long> closed = new HashSet<>();

    /** For a log without quarantines. */
    public LogPlayer() {
        this(SimulatedStrategies::create);
    }

    public LogPlayer(StrategyFactory strategies) {
        this(strategies, (_, _, _, _) -> {});
    }

    public LogPlayer(StrategyFactory strategies, OutputSink outputs) {
        this.strategies = strategies;
        host = new EngineHost(strategies, outputs, new HashGuard(-1), (_, _, _) -> {});
    }

    /** One that goes on behind a snapshot. */
    public LogPlayer(StrategyFactory strategies, List<byte[]> rows) {
        this(strategies);
        final SnapshotReader reader = new SnapshotReader(host);
        for (final byte[] row : rows) {
            reader.read(new UnsafeBuffer(row), 0, row.length);
        }
    }

    /** Another engine, restored from a snapshot of this one. */
    public LogPlayer restored() {
        final LogPlayer next = new LogPlayer(strategies);
        next.closed.addAll(closed);
        SnapshotWriter.write(host, true, new SnapshotReader(next.host)::read);
        return next;
    }

    public EngineHost host() {
        return host;
    }

    /** All entries from one on. */
    public void play(AgreedLog log, int from) {
        for (final LogEntry entry : log.entries().subList(0, from)) {
            if (entry.kind() == LogEntry.Kind.SESSION_CLOSED) {
                closed.add(entry.session());
            }
        }
        for (final LogEntry entry : log.entries().subList(from, log.entries().size())) {
            play(entry);
        }
    }

    public void play(LogEntry entry) {
        play(entry, () -> {});
    }

    /** @param afterTimers see {@link ClusterObserver#onTimersRun} */
    public void play(LogEntry entry, Runnable afterTimers) {
        switch (entry.kind()) {
            case NEW_TERM -> host.onNewTerm(0, entry.newestLevel());
            case SNAPSHOT -> {}
            case TIMER -> host.onTimer(entry.position(), entry.timeNs());
            case SESSION_OPENED -> {
                final byte[] principal = new byte[entry.bytes().capacity()];
                entry.bytes().getBytes(0, principal);
                host.onSessionOpened(entry.position(), entry.timeNs(), entry.session(), principal);
            }
            case SESSION_CLOSED -> {
                if (closed.add(entry.session())) {
                    host.onSessionClosed(entry.position(), entry.timeNs(), entry.session());
                }
            }
            case MESSAGE -> {
                if (!closed.contains(entry.session())) {
                    host.beginInput(entry.position(), entry.timeNs());
                    afterTimers.run();
                    host.finishMessage(
                            entry.session(), entry.bytes(), 0, entry.bytes().capacity());
                }
            }
        }
    }

    public long hash() {
        return host.hash();
    }

    /** All that it knows, as it is written. */
    public List<UnsafeBuffer> snapshot() {
        final List<UnsafeBuffer> rows = new ArrayList<>();
        SnapshotWriter.write(host, true, (buffer, offset, length) -> {
            final UnsafeBuffer row = new UnsafeBuffer(new byte[length]);
            row.putBytes(0, buffer, offset, length);
            rows.add(row);
        });
        return rows;
    }
}
