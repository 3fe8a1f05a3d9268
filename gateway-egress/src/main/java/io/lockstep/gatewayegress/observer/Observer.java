package io.lockstep.gatewayegress.observer;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.lockstep.archivetools.Replay;
import io.lockstep.archivetools.log.DelegatingListener;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.CorruptSnapshotException;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.OutputSink;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the committed log with an engine of its own, on a thread of its own. When the member that it reads from dies, it
 * goes on at another, at the same position.
 */
public final class Observer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Observer.class);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /** A dead member costs no more than this; where none answers in time, all are asked again with twice as much. */
    private static final long LEAST_PATIENCE_NS = TimeUnit.SECONDS.toNanos(2);

    private static final int MOST_DOUBLINGS = 3;

    /** Told, on the observer's thread, when it has come up with the log for now; the engine may be looked at. */
    public interface Listener {
        void onCaughtUp(EngineHost host);

        /** Another leader, or the same one again. */
        void onNewTerm(long position, long timeNs, long termId, int leaderMemberId);

        /** An entry of the log was applied, and all that the engine said to it was told; the engine may be looked at. */
        default void onApplied(EngineHost host) {}

        /** An input of the log, before it is applied; the engine may still reject it. */
        default void onInput(long timeNs, DirectBuffer buffer, int offset, int length) {}

        /** The log no longer has what would be next: the engine is another, from a snapshot, and what led to it is not told. */
        default void onBegunFromSnapshot(EngineHost host) {}
    }

    /** Is told all that can be told: what the engine says, and where it stands. */
    public interface Follower extends Listener, OutputSink {}

    private static final long SLEEP_MS = 8;

    private final ClusterAddress cluster;
    private final Listener listener;
    private final String aeronDirectory;
    private final Supplier<Replay> replays;
    private final Thread thread;

    /** Held while the engine is changed. Fair, so that whoever asks waits for a few entries and not for the end of the log. */
    private final ReentrantLock turn = new ReentrantLock(true);

    /** Replaced where the log no longer has what would be next. */
    private volatile Replay replay;

    private volatile boolean running = true;
    private volatile long position;

    /**
     * Starts to follow.
     *
     * @param strategies that the log may have
     * @param sink takes what the engine says, on the observer's thread
     */
    public Observer(
            ClusterAddress cluster,
            String aeronDirectory,
            StrategyFactory strategies,
            OutputSink sink,
            EngineHost.CheckpointListener checkpoints,
            Listener listener) {
        this.cluster = cluster;
        this.listener = listener;
        this.aeronDirectory = aeronDirectory;
        replays = () -> new Replay(strategies, sink, checkpoints);
        replay = replays.get();
        thread = new Thread(this::run, "observer");
        thread.setDaemon(true);
        thread.start();
    }

    /** Of the log, behind the last entry seen. */
    public long position() {
        return position;
    }

    /**
     * Looks at the engine between two entries of the log, on the caller's thread. The observer waits meanwhile. Answers also
     * while no member can be followed: then from where the log stood.
     */
    public <T extends @Nullable Object> T ask(Function<EngineHost, T> question) {
        turn.lock();
        try {
            return question.apply(replay.host());
        } finally {
            turn.unlock();
        }
    }

    /** With another Aeron client where one has closed, which does not work again. */
    private void run() {
        int tries = 0;
        int failures = 0;
        while (running) {
            try (Aeron aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(aeronDirectory)
                    .epochClock(ProcessClock::epochMs)
                    .clientName("observer")
                    .errorHandler(error -> LOG.debug("aeron: {}", error.toString())))) {
                while (running && !aeron.isClosed()) {
                    final int members = cluster.members().size();
                    final long patienceNs = LEAST_PATIENCE_NS << Math.min(failures / members, MOST_DOUBLINGS);
                    failures = follow(aeron, tries++ % members, patienceNs) ? 0 : failures + 1;
                }
            } catch (AeronException e) {
                LOG.warn("no connection to the media driver: {}", e.toString());
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    /** @return whether the member could be followed for a while */
    private boolean follow(Aeron aeron, int memberId, long patienceNs) {
        boolean isFollowed = false;
        try (LogTail tail = new LogTail(
                aeron,
                cluster,
                memberId,
                patienceNs,
                (archive, recordings) -> begin(aeron, archive, recordings),
                Applier::new)) {
            LOG.info("following member {} from position {}", memberId, position);
            isFollowed = true;
            follow(tail);
        } catch (IOException | AeronException | CorruptSnapshotException e) {
            LOG.debug("member {} cannot be followed: {}", memberId, e.toString());
        }
        LockSupport.parkNanos(RETRY_NS);
        return isFollowed;
    }

    /** Goes on where it was; from the last snapshot where the log begins behind that. */
    private long begin(Aeron aeron, AeronArchive archive, Recordings recordings) throws IOException {
        if (position >= recordings.logBegin()) {
            return position;
        }
        final Replay fromSnapshot = replays.get();
        RemoteSnapshot.load(aeron, archive, cluster, recordings.requireSnapshot(), fromSnapshot);
        turn.lock();
        try {
            replay = fromSnapshot;
            position = Math.max(fromSnapshot.host().position(), recordings.logBegin());
            listener.onBegunFromSnapshot(fromSnapshot.host());
        } finally {
            turn.unlock();
        }
        LOG.info("the log begins at {}: begun from a snapshot", recordings.logBegin());
        return position;
    }

    private void follow(LogTail tail) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(SLEEP_MS);
        boolean told = false;
        while (running) {
            final int frames;
            turn.lock();
            try {
                frames = tail.poll();
                if (frames == 0 && !told) {
                    listener.onCaughtUp(replay.host());
                }
            } finally {
                turn.unlock();
            }
            if (frames < 0) {
                return;
            }
            told = frames == 0;
            idle.idle(frames);
        }
    }

    /** Keeps the position of every entry, also of those that are no inputs. */
    private final class Applier extends DelegatingListener {
        private Applier() {
            super(replay);
        }

        private void applied(long newPosition) {
            position = newPosition;
            listener.onApplied(replay.host());
        }

        @Override
        public void onMessage(
                long newPosition, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length) {
            listener.onInput(timeNs, buffer, offset, length);
            super.onMessage(newPosition, timeNs, sessionId, buffer, offset, length);
            applied(newPosition);
        }

        @Override
        public void onSessionOpened(long newPosition, long timeNs, long sessionId, byte[] encodedPrincipal) {
            super.onSessionOpened(newPosition, timeNs, sessionId, encodedPrincipal);
            applied(newPosition);
        }

        @Override
        public void onSessionClosed(long newPosition, long timeNs, long sessionId) {
            super.onSessionClosed(newPosition, timeNs, sessionId);
            applied(newPosition);
        }

        @Override
        public void onTimer(long newPosition, long timeNs) {
            super.onTimer(newPosition, timeNs);
            applied(newPosition);
        }

        @Override
        public void onNewTerm(long newPosition, long timeNs, long termId, int leaderMemberId, int newestLevel) {
            super.onNewTerm(newPosition, timeNs, termId, leaderMemberId, newestLevel);
            listener.onNewTerm(newPosition, timeNs, termId, leaderMemberId);
            position = newPosition;
        }

        @Override
        public void onSnapshot(long newPosition, long timeNs) {
            super.onSnapshot(newPosition, timeNs);
            position = newPosition;
        }
    }

    @Override
    public void close() {
        running = false;
        LockSupport.unpark(thread);
        CloseHelper.quietClose(() -> thread.join(TimeUnit.SECONDS.toMillis(5)));
    }
}
