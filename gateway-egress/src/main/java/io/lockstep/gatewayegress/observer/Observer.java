package io.lockstep.gatewayegress.observer;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.AeronException;
import io.aeron.security.CredentialsSupplier;
import io.aeron.security.NullCredentialsSupplier;
import io.lockstep.archivetools.Replay;
import io.lockstep.archivetools.log.DelegatingListener;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.process.ErrorLines;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.log.CellPin;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.DifferentCellException;
import io.lockstep.process.log.Login;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.CorruptSnapshotException;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.OutputSink;
import java.io.IOException;
import java.util.Map;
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
    private static final int NO_MEMBER = -1;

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

        /** Retention has removed the entries after {@code from} up to {@code to}; their outputs are never delivered. */
        default void onGap(long from, long to) {}
    }

    /** Is told all that can be told: what the engine says, and where it stands. */
    public interface Follower extends Listener, OutputSink {}

    private static final long SLEEP_MS = 8;
    private static final Map<Integer, String> REFUSALS = Map.of(
            ArchiveException.AUTHENTICATION_REJECTED,
            " requires authentication: check the setting principals",
            ArchiveException.UNAUTHORISED_ACTION,
            " has no room for another reader: stop one, or raise its setting max-readers");

    /** A healthy member's log grows ten times a second; one that is cut off from its peers keeps the replay open and sends nothing. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

    private final ClusterAddress cluster;
    private final CellPin cell;
    private final long startPosition;
    private final CredentialsSupplier credentials;
    private final ErrorLines refusals = new ErrorLines(line -> LOG.error("cannot read the log: {}", line));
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
            ObservedLog source,
            String aeronDirectory,
            StrategyFactory strategies,
            OutputSink sink,
            EngineHost.CheckpointListener checkpoints,
            Listener listener) {
        cluster = source.cluster();
        cell = CellPin.inMemory(cluster.cellIdentity());
        startPosition = source.startPosition();
        final Principals.Principal principal = source.principal();
        credentials = principal == null ? new NullCredentialsSupplier() : new Login(principal, this::checkCell);
        this.listener = listener;
        this.aeronDirectory = aeronDirectory;
        replays = () -> new Replay(
                strategies,
                (session, buffer, offset, length) -> {
                    if (hasStarted()) {
                        sink.onOutput(session, buffer, offset, length);
                    }
                },
                checkpoints);
        replay = replays.get();
        thread = new Thread(this::run, "observer");
        thread.setDaemon(true);
        thread.start();
    }

    /** A member that is starting does not know its cell's identity yet, and is tried again. */
    private void checkCell(long identity) {
        if (identity == CellIdentity.NONE && cell.identity() != CellIdentity.NONE) {
            throw new AeronException("the member has no cell identity yet");
        }
        cell.check(identity);
    }

    /** Entries up to the start position only rebuild the engine's state. */
    private boolean hasStarted() {
        return position >= startPosition;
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
        int failedRounds = 0;
        int followed = NO_MEMBER;
        while (running) {
            try (Aeron aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(aeronDirectory)
                    .epochClock(ProcessClock::epochMs)
                    .clientName("observer")
                    .errorHandler(error -> LOG.debug("aeron: {}", error.toString())))) {
                while (running && !aeron.isClosed()) {
                    followed = followAny(aeron, followed, LEAST_PATIENCE_NS << Math.min(failedRounds, MOST_DOUBLINGS));
                    failedRounds = followed == NO_MEMBER ? failedRounds + 1 : 0;
                }
            } catch (AeronException e) {
                LOG.warn("no connection to the media driver: {}", e.toString());
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    /** Returns the member that was followed, when it has ended or fallen silent. */
    private int followAny(Aeron aeron, int previous, long timeoutNs) {
        for (int memberId : MemberOrder.of(cluster, previous)) {
            if (running && follow(aeron, memberId, timeoutNs)) {
                return memberId;
            }
        }
        return NO_MEMBER;
    }

    /** @return whether the member could be followed for a while */
    private boolean follow(Aeron aeron, int memberId, long patienceNs) {
        boolean isFollowed = false;
        try (LogTail tail = new LogTail(
                aeron,
                cluster,
                memberId,
                credentials,
                patienceNs,
                (archive, recordings) -> begin(aeron, archive, recordings),
                Applier::new)) {
            LOG.info("following member {} from position {}", memberId, position);
            isFollowed = true;
            follow(tail);
        } catch (DifferentCellException e) {
            refusals.onError(e);
        } catch (IOException | AeronException | CorruptSnapshotException e) {
            if (e instanceof ArchiveException refusal && REFUSALS.containsKey(refusal.errorCode())) {
                refusals.onError(new IOException("member " + memberId + REFUSALS.get(refusal.errorCode())));
            }
            LOG.debug("member {} cannot be followed: {}", memberId, e.toString());
        }
        LockSupport.parkNanos(RETRY_NS);
        return isFollowed;
    }

    /** Resumes at the current position, unless a snapshot is closer to the start position or the log no longer has the next entry. */
    private long begin(Aeron aeron, AeronArchive archive, Recordings recordings) throws IOException {
        final long wanted = Math.max(position, startPosition);
        final Map.Entry<Long, Long> before = recordings.snapshots().floorEntry(wanted);
        if (before != null && before.getKey() > position && before.getKey() >= recordings.logBegin()) {
            load(aeron, archive, before.getValue(), before.getKey(), wanted);
        } else if (position < recordings.logBegin()) {
            load(aeron, archive, recordings.requireSnapshot(), recordings.logBegin(), wanted);
        }
        return position;
    }

    /** @param minPosition the snapshot was taken here or later */
    private void load(Aeron aeron, AeronArchive archive, long recordingId, long minPosition, long wanted)
            throws IOException {
        final Replay fromSnapshot = replays.get();
        RemoteSnapshot.load(aeron, archive, cluster, recordingId, fromSnapshot);
        turn.lock();
        try {
            replay = fromSnapshot;
            position = Math.max(fromSnapshot.host().position(), minPosition);
            if (position > wanted) {
                LOG.warn(
                        "the member no longer has the log from position {}: resuming at its snapshot at {}",
                        wanted,
                        position);
                listener.onGap(wanted, position);
            }
            listener.onBegunFromSnapshot(fromSnapshot.host());
        } finally {
            turn.unlock();
        }
    }

    private void follow(LogTail tail) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(SLEEP_MS);
        boolean told = false;
        long heardNs = System.nanoTime();
        while (running) {
            final int frames;
            turn.lock();
            try {
                frames = tail.poll();
                if (frames == 0 && !told && hasStarted()) {
                    listener.onCaughtUp(replay.host());
                }
            } finally {
                turn.unlock();
            }
            if (frames > 0) {
                heardNs = System.nanoTime();
            } else if (frames < 0 || System.nanoTime() - heardNs > SILENCE_NS) {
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
            final boolean isDelivered = hasStarted();
            position = newPosition;
            if (isDelivered) {
                listener.onApplied(replay.host());
            }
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
            if (hasStarted()) {
                listener.onNewTerm(newPosition, timeNs, termId, leaderMemberId);
            }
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
