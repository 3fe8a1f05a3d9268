package io.lockstep.simulation.month;

import io.lockstep.codecs.log.LogLossReportEncoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.input.LogInput;
import io.lockstep.process.log.LogWriter;
import io.lockstep.simulation.world.RestoreSamples;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** One engine without a cluster: inputs are applied at once, and responses wait for their session's next poll. */
public final class MonthLog implements EngineQueries.EngineReader {
    private static final int WINDOW = 1 << 18;
    private static final int INPUTS_PER_RESTORE = 2_000;

    /** One process's connection. */
    public final class Session {
        public final LogWriter writer;
        private final long id = ++lastSessionId;
        private final Queue<DirectBuffer> inbox = new ArrayDeque<>();
        private RejectReason rejection = RejectReason.NONE;

        private Session(String principal, int source) {
            writer = principal.startsWith("OPERATOR")
                    ? new LogWriter(source, id, WINDOW, (_, reason, _) -> rejection = reason)
                    : new LogWriter(source, id, WINDOW);
            sessions.put(id, this);
            host.onSessionOpened(++position, leaderNs(), id, principal.getBytes(StandardCharsets.US_ASCII));
            writer.onSessionOpened(time.nowNs());
            flush();
        }

        void poll(Consumer<DirectBuffer> others) {
            do {
                for (DirectBuffer message = inbox.poll(); message != null; message = inbox.poll()) {
                    if (!writer.onMessage(time.nowNs(), message, 0)) {
                        others.accept(message);
                    }
                }
            } while (writer.poll(time.nowNs(), this::offer) > 0);
        }

        public void flush() {
            poll(_ -> {});
        }

        RejectReason send(LogInput input) {
            rejection = RejectReason.NONE;
            writer.commit(input.encode(writer::begin));
            flush();
            return rejection;
        }

        private boolean offer(DirectBuffer buffer, int offset, int length) {
            if (!hasLeader()) {
                return false;
            }
            host.onMessage(++position, leaderNs(), id, buffer, offset, length);
            RestoreSamples.requireNoDifference(host, strategies, INPUTS_PER_RESTORE);
            return true;
        }

        void close() {
            sessions.remove(id);
            host.onSessionClosed(++position, leaderNs(), id);
        }
    }

    private final VirtualTime time;
    private final @Nullable Consumer<String> story;
    private final Map<Long, Session> sessions = new HashMap<>();
    private final StrategyFactory strategies;
    private EngineHost host;
    private long position;
    private long lastSessionId;
    private long clockErrorNs;
    /** When the election ends; 0 if there is none. */
    private long electedNs;

    public MonthLog(VirtualTime time, int level, StrategyFactory strategies, @Nullable Consumer<String> story) {
        this.strategies = strategies;
        this.time = time;
        this.story = story;
        host = newHost();
        host.onNewTerm(0, level);
    }

    private EngineHost newHost() {
        return new EngineHost(strategies, this::onOutput, new HashGuard(-1), (_, _, _) -> {}).checkInvariants(true);
    }

    public Session open(String principal, int source) {
        return new Session(principal, source);
    }

    public EngineState state() {
        return host.state();
    }

    public void tick() {
        if (!hasLeader() && time.nowNs() >= electedNs) {
            electedNs = 0;
            sessions.values().forEach(session -> session.writer.onNewLeader(time.nowNs()));
        }
        if (hasLeader()) {
            host.onTimer(++position, leaderNs());
            RestoreSamples.requireNoDifference(host, strategies, INPUTS_PER_RESTORE);
        }
    }

    /** Sets how far the leader's clock is ahead. */
    void setClockError(long durationNs) {
        clockErrorNs = durationNs;
    }

    private long leaderNs() {
        return time.nowNs() + clockErrorNs;
    }

    public boolean hasLeader() {
        return electedNs == 0;
    }

    /** The leader dies with its undelivered outputs. Its successor starts from a snapshot. */
    public void failOver(long electionNs) {
        sessions.values().forEach(session -> session.inbox.clear());
        restartFromSnapshot();
        electedNs = time.nowNs() + electionNs;
    }

    public List<UnsafeBuffer> backUp() {
        final List<UnsafeBuffer> rows = new ArrayList<>();
        SnapshotWriter.write(host, false, (buffer, offset, length) -> {
            rows.add(new UnsafeBuffer(new byte[length]));
            rows.getLast().putBytes(0, buffer, offset, length);
        });
        return rows;
    }

    /** All sessions end, and a member reports the loss. */
    public void restore(List<UnsafeBuffer> backup) {
        sessions.clear();
        host = newHost();
        final SnapshotReader reader = new SnapshotReader(host);
        backup.forEach(row -> reader.read(row, 0, row.capacity()));
        for (long id = 1; id <= lastSessionId; id++) {
            host.onSessionClosed(++position, leaderNs(), id);
        }
        final UnsafeBuffer report =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + LogLossReportEncoder.BLOCK_LENGTH]);
        new LogLossReportEncoder()
                .wrapAndApplyHeader(report, 0, new MessageHeaderEncoder())
                .memberId(0);
        host.onSessionOpened(
                ++position, leaderNs(), ++lastSessionId, "MEMBER:member-0".getBytes(StandardCharsets.US_ASCII));
        host.onMessage(++position, leaderNs(), lastSessionId, report, 0, report.capacity());
    }

    void restartFromSnapshot() {
        final EngineHost restored = newHost();
        SnapshotWriter.write(host, false, new SnapshotReader(restored)::read);
        host = restored;
    }

    public void note(String text) {
        if (story != null) {
            story.accept(Instant.ofEpochSecond(0, time.nowNs()) + " " + text);
        }
    }

    private void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        final Session session = sessions.get(sessionId);
        if (session != null) {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            session.inbox.add(new UnsafeBuffer(copy));
        } else if (story != null) {
            note("  " + new OutputText(new Names(state())).of(buffer, offset).text());
        }
    }

    @Override
    public <T extends @Nullable Object> T ask(Function<EngineHost, T> query) {
        return query.apply(host);
    }
}
