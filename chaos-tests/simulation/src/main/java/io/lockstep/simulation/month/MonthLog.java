package io.lockstep.simulation.month;

import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.input.LogInput;
import io.lockstep.process.log.LogWriter;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** One engine without a cluster: inputs are applied at once, and responses wait for their session's next poll. */
final class MonthLog implements EngineQueries.EngineReader {
    private static final int WINDOW = 1 << 18;

    /** One process's connection. */
    final class Session {
        final LogWriter writer;
        private final long id = ++lastSessionId;
        private final Queue<DirectBuffer> inbox = new ArrayDeque<>();
        private RejectReason rejection = RejectReason.NONE;

        private Session(String principal, int source) {
            writer = principal.startsWith("OPERATOR")
                    ? new LogWriter(source, id, WINDOW, (_, reason, _) -> rejection = reason)
                    : new LogWriter(source, id, WINDOW);
            sessions.put(id, this);
            host.onSessionOpened(++position, time.nowNs(), id, principal.getBytes(StandardCharsets.US_ASCII));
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

        void flush() {
            poll(_ -> {});
        }

        RejectReason send(LogInput input) {
            rejection = RejectReason.NONE;
            writer.commit(input.encode(writer::begin));
            flush();
            return rejection;
        }

        private boolean offer(DirectBuffer buffer, int offset, int length) {
            host.onMessage(++position, time.nowNs(), id, buffer, offset, length);
            return true;
        }

        void close() {
            sessions.remove(id);
            host.onSessionClosed(++position, time.nowNs(), id);
        }
    }

    private final VirtualTime time;
    private final @Nullable Consumer<String> story;
    private final Map<Long, Session> sessions = new HashMap<>();
    private EngineHost host;
    private long position;
    private long lastSessionId;

    MonthLog(VirtualTime time, @Nullable Consumer<String> story) {
        this.time = time;
        this.story = story;
        host = newHost();
        host.onNewTerm(0, Levels.NEWEST);
    }

    private EngineHost newHost() {
        return new EngineHost(Strategies::create, this::onOutput, new HashGuard(-1), (_, _, _) -> {})
                .checkInvariants(true);
    }

    Session open(String principal, int source) {
        return new Session(principal, source);
    }

    EngineState state() {
        return host.state();
    }

    void tick() {
        host.onTimer(++position, time.nowNs());
    }

    void restartFromSnapshot() {
        final EngineHost restored = newHost();
        SnapshotWriter.write(host, false, new SnapshotReader(restored)::read);
        host = restored;
    }

    void note(String text) {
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
