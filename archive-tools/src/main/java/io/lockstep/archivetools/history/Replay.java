package io.lockstep.archivetools.history;

import io.lockstep.archivetools.log.LogListener;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** An engine that is fed from the log instead of from the cluster, and comes to the same. */
public final class Replay implements LogListener {
    /** In place of a member's number: it compares the members' reports, and is none itself. */
    private static final int NO_MEMBER = -1;

    private static final int NO_SESSION = -1;

    private final StrategyFactory strategies;
    private final EngineHost host;
    private final LongHashSet sessions = new LongHashSet();
    /** One of them, which most messages are of. */
    private long busiest = NO_SESSION;

    /** For logs in which only strategies trade that come with the engine. */
    public Replay(OutputSink sink, EngineHost.CheckpointListener checkpoints) {
        this(Strategies::create, sink, checkpoints);
    }

    public Replay(StrategyFactory strategies, OutputSink sink, EngineHost.CheckpointListener checkpoints) {
        this.strategies = strategies;
        host = new EngineHost(strategies, sink, new HashGuard(NO_MEMBER), checkpoints);
    }

    /**
     * Another engine that stands where this one does, and goes its own way from here.
     *
     * @param newStrategies null is the same
     * @param sink takes what it says
     */
    public Replay copy(@Nullable StrategyFactory newStrategies, OutputSink sink) {
        final Replay copy =
                new Replay(newStrategies == null ? strategies : newStrategies, sink, (position, timeNs, hash) -> {});
        copy.sessions.addAll(sessions);
        SnapshotWriter.write(host, false, new SnapshotReader(copy.host)::read);
        return copy;
    }

    /** Where an engine stood: another one can go on from there. */
    public static final class Saved {
        private final long[] sessions;
        private final byte[] state;

        private Saved(long[] sessions, byte[] state) {
            this.sessions = sessions;
            this.state = state;
        }

        byte[] encode() {
            final ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + sessions.length * Long.BYTES + state.length);
            out.putInt(sessions.length);
            Arrays.stream(sessions).forEach(out::putLong);
            return out.put(state).array();
        }

        /** Reads the rest of the buffer, which must be the result of {@link #encode}. */
        static Saved decode(ByteBuffer in) {
            final long[] sessions = new long[in.getInt()];
            Arrays.setAll(sessions, _ -> in.getLong());
            final byte[] state = new byte[in.remaining()];
            in.get(state);
            return new Saved(sessions, state);
        }

        /** In bytes. */
        public long length() {
            return state.length;
        }
    }

    /** Keeps where it stands now. */
    public Saved save() {
        final ExpandableArrayBuffer state = new ExpandableArrayBuffer();
        final int[] end = new int[1];
        SnapshotWriter.write(host, false, (buffer, offset, length) -> {
            state.putBytes(end[0], buffer, offset, length);
            end[0] += length;
        });
        return new Saved(
                sessions.stream().mapToLong(Long::longValue).toArray(), Arrays.copyOf(state.byteArray(), end[0]));
    }

    /** Brings an engine that has seen nothing to where another one stood. */
    public void restore(Saved saved) {
        for (final long session : saved.sessions) {
            sessions.add(session);
        }
        new SnapshotReader(host).read(new UnsafeBuffer(saved.state), 0, saved.state.length);
    }

    /** Of a snapshot: it was open when that was taken. */
    public void restoreSession(long sessionId) {
        sessions.add(sessionId);
    }

    public EngineHost host() {
        return host;
    }

    /** A message of a session that is not open is not told to the cluster's services either. */
    @Override
    public void onMessage(long position, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length) {
        if (sessionId == busiest || sessions.contains(sessionId)) {
            busiest = sessionId;
            host.onMessage(position, timeNs, sessionId, buffer, offset, length);
        }
    }

    @Override
    public void onSessionOpened(long position, long timeNs, long sessionId, byte[] encodedPrincipal) {
        sessions.add(sessionId);
        host.onSessionOpened(position, timeNs, sessionId, encodedPrincipal);
    }

    /** After an election, Aeron can log a session's close again. The members' engines receive only the first. */
    @Override
    public void onSessionClosed(long position, long timeNs, long sessionId) {
        if (sessions.remove(sessionId)) {
            busiest = NO_SESSION;
            host.onSessionClosed(position, timeNs, sessionId);
        }
    }

    @Override
    public void onTimer(long position, long timeNs) {
        host.onTimer(position, timeNs);
        host.identifyCell(timeNs);
    }

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId, int newestLevel) {
        host.onNewTerm(leaderMemberId, newestLevel);
        host.identifyCell(timeNs);
    }

    @Override
    public void onSnapshot(long position, long timeNs) {}
}
