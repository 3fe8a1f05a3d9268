package io.lockstep.gatewayegress.observer;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.AeronException;
import io.aeron.security.CredentialsSupplier;
import io.aeron.security.NullCredentialsSupplier;
import io.lockstep.archivetools.history.Replay;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.process.ErrorLines;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.log.CellPin;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.DifferentCellException;
import io.lockstep.process.log.Login;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.wake.Bell;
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
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the committed log with an engine of its own, on a thread of its own. When the member that it reads from dies, it
 * goes on at another, at the same position. It stops if the log has another history, or its state differs from the members'.
 */
public final class Observer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Observer.class);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /** The first timeout for a member; it doubles after each round in which no member responds. */
    private static final long MIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final int MAX_DOUBLINGS = 3;
    private static final int NO_MEMBER = -1;

    /** The archive has no error code for a replay that begins within an entry. */
    private static final String NOT_AN_ENTRY = "does not point to a valid frame";

    /** Called on the observer's thread, which may read the engine's state. */
    public interface Listener {
        /** The member has no further committed entry at the moment. */
        void onCaughtUp(EngineHost host);

        /** A leader was elected; it can be the previous one. */
        void onNewTerm(long position, long timeNs, long termId, int leaderMemberId);

        /** The engine is about to apply the entry that ends at this position. */
        default void onEntry(EngineHost host, long position, long timeNs) {}

        /** The entry's message, before it is applied; the engine may still reject it. */
        default void onInput(long timeNs, DirectBuffer buffer, int offset, int length) {}

        /** The same with its session. */
        default void onMessage(long timeNs, long sessionId, DirectBuffer buffer, int offset, int length) {
            onInput(timeNs, buffer, offset, length);
        }

        /** The entry closes a session. */
        default void onSessionClosed(long sessionId) {}

        /** The entry was applied, and all its outputs were delivered. */
        default void onApplied(EngineHost host) {}

        /** A new engine was loaded from a snapshot. The entries that led to it are not delivered. */
        default void onBegunFromSnapshot(EngineHost host, long position) {}

        /** Retention has removed the entries after {@code from} up to {@code to}; their outputs are never delivered. */
        default void onGap(long from, long to) {}

        /** A member belongs to another cell than the expected one. The observer tries the other members. */
        default void onDifferentCell(long expectedIdentity, long foundIdentity) {}

        /** The observer has stopped: the engine or a callback threw, its state has diverged, or the log has another history. */
        default void onFailure(Throwable failure) {
            LOG.error("stopped reading the log", failure);
        }
    }

    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(8);

    /** The sleep of the Aeron client's thread during a replay, when it only has to notice the replay's end. */
    private static final long CLIENT_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Map<Integer, String> REFUSALS = Map.of(
            ArchiveException.AUTHENTICATION_REJECTED,
            " requires authentication: check the setting principals",
            ArchiveException.UNAUTHORISED_ACTION,
            " has reached its limit of readers: stop one, or raise its setting max-readers");

    /** A healthy member's log grows ten times a second; one that is cut off from its peers keeps the replay open and sends nothing. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

    private final ClusterAddress cluster;
    private final CellPin cell;
    private final ObservedLog source;
    private final CredentialsSupplier credentials;
    private final ErrorLines refusals = new ErrorLines(line -> LOG.error("cannot read the log: {}", line));
    private final Listener listener;
    private final String aeronDirectory;
    private final FetchedStrategies fetched;
    private final Supplier<Replay> replays;
    private final IdleStrategy idle;
    private final Thread thread;
    private final HistoryCheck history = new HistoryCheck();

    /** Held while the engine is changed. Fair, so that whoever asks waits for a few entries and not for the end of the log. */
    private final ReentrantLock turn = new ReentrantLock(true);

    /** Replaced where the log no longer has what would be next. */
    private volatile Replay replay;

    private volatile boolean running = true;
    private volatile boolean isFollowing;
    private volatile long position;

    /**
     * Starts to follow.
     *
     * @param strategies available locally; other jars are fetched from the members
     * @param sink takes what the engine says, on the observer's thread
     */
    public Observer(
            ObservedLog source,
            String aeronDirectory,
            StrategyFactory strategies,
            OutputSink sink,
            EngineHost.CheckpointListener checkpoints,
            Listener listener) {
        this(source, aeronDirectory, strategies, sink, checkpoints, listener, polling());
    }

    /** @param idle how the observer waits for the next entry */
    public Observer(
            ObservedLog source,
            String aeronDirectory,
            StrategyFactory strategies,
            OutputSink sink,
            EngineHost.CheckpointListener checkpoints,
            Listener listener,
            IdleStrategy idle) {
        this.idle = idle;
        cluster = source.cluster();
        cell = CellPin.inMemory(cluster.cellIdentity());
        this.source = source;
        final Principals.Principal principal = source.principal();
        credentials = principal == null ? new NullCredentialsSupplier() : new Login(principal, this::checkCell);
        this.listener = listener;
        this.aeronDirectory = aeronDirectory;
        fetched = new FetchedStrategies(strategies, source);
        replays = () -> new Replay(fetched, sink, checkpoints);
        replay = replays.get();
        thread = new Thread(this::run, "observer");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((_, failure) -> listener.onFailure(failure));
        thread.start();
    }

    static IdleStrategy polling() {
        return new BackoffIdleStrategy(0, 0, SLEEP_NS, 2 * SLEEP_NS);
    }

    /** A member that is starting does not know its cell's identity yet, and is tried again. */
    private void checkCell(long identity) {
        if (identity == CellIdentity.NONE && cell.identity() != CellIdentity.NONE) {
            throw new AeronException("the member has no cell identity yet");
        }
        try {
            cell.check(identity);
        } catch (DifferentCellException e) {
            listener.onDifferentCell(cell.identity(), identity);
            throw e;
        }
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
                    .idleStrategy(new Bell().sleeper(() -> isFollowing ? CLIENT_SLEEP_NS : 2 * SLEEP_NS))
                    .errorHandler(error -> LOG.debug("aeron: {}", error.toString())))) {
                while (running && !aeron.isClosed()) {
                    followed = followAny(aeron, followed, MIN_TIMEOUT_NS << Math.min(failedRounds, MAX_DOUBLINGS));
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
    private boolean follow(Aeron aeron, int memberId, long timeoutNs) {
        boolean isFollowed = false;
        try (LogTail tail = new LogTail(
                aeron,
                cluster,
                memberId,
                credentials,
                timeoutNs,
                (archive, recordings, member) -> begin(aeron, archive, recordings, member),
                () -> new EntryApplier(
                        replay, history, cluster.members().size() / 2 + 1, listener, end -> position = end),
                this::fail)) {
            LOG.info("following member {} from position {}", memberId, position);
            isFollowed = true;
            isFollowing = true;
            follow(tail);
        } catch (DifferentCellException e) {
            refusals.onError(e);
        } catch (QuarantinedEntryException e) {
            fail(e);
        } catch (IOException | AeronException | CorruptSnapshotException e) {
            if (e instanceof ArchiveException && String.valueOf(e.getMessage()).contains(NOT_AN_ENTRY)) {
                fail(history.mismatch());
            } else if (e instanceof ArchiveException refusal && REFUSALS.containsKey(refusal.errorCode())) {
                refusals.onError(new IOException("member " + memberId + REFUSALS.get(refusal.errorCode())));
            }
            LOG.debug("member {} cannot be followed: {}", memberId, e.toString());
        }
        isFollowing = false;
        LockSupport.parkNanos(RETRY_NS);
        return isFollowed;
    }

    private void fail(Throwable failure) {
        running = false;
        listener.onFailure(failure);
    }

    /** Resumes at the current position, unless a snapshot is closer to the start position or the log no longer has the next entry. */
    private long begin(Aeron aeron, AeronArchive archive, Recordings recordings, MemberStatus member)
            throws IOException {
        if (member.role() == MemberStatus.Role.JOINING && member.commitPosition() < position) {
            throw new IOException("the member has not caught up yet");
        }
        fetched.onConnect(member, position, replay.host().state().clock().nowNs());
        final boolean hasLeftLatestSnapshot = position > 0 && source.startPosition() == Long.MAX_VALUE;
        final long wanted = hasLeftLatestSnapshot ? position : Math.max(position, source.startPosition());
        Map.Entry<Long, Long> before = recordings.snapshots().floorEntry(wanted);
        if (before != null && source.skipsOneSnapshot()) {
            final Map.Entry<Long, Long> previous = recordings.snapshots().lowerEntry(before.getKey());
            final boolean hasPrevious = previous != null && previous.getKey() >= recordings.logBegin();
            before = hasPrevious || recordings.logBegin() == 0 ? previous : before;
        }
        if (before != null && before.getKey() > position && before.getKey() >= recordings.logBegin()) {
            load(aeron, archive, before.getValue(), before.getKey(), wanted);
        } else if (position < recordings.logBegin()) {
            load(aeron, archive, recordings.requireSnapshot(), recordings.logBegin(), wanted);
        }
        return history.onConnect(recordings.logBegin(), member.commitPosition());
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
            history.onSnapshotLoaded(
                    position, fromSnapshot.host().state().clock().nowNs());
            if (position > wanted) {
                LOG.warn(
                        "the member no longer has the log from position {}: resuming at its snapshot at {}",
                        wanted,
                        position);
                listener.onGap(wanted, position);
            }
            listener.onBegunFromSnapshot(fromSnapshot.host(), position);
        } finally {
            turn.unlock();
        }
    }

    private void follow(LogTail tail) {
        boolean isCaughtUp = false;
        long lastEntryNs = System.nanoTime();
        while (running) {
            final int frames;
            turn.lock();
            try {
                frames = tail.poll();
                if (frames == 0 && !isCaughtUp && history.isVerified()) {
                    listener.onCaughtUp(replay.host());
                }
            } finally {
                turn.unlock();
            }
            if (frames > 0) {
                lastEntryNs = System.nanoTime();
            } else if (frames < 0 || System.nanoTime() - lastEntryNs > SILENCE_NS) {
                return;
            }
            isCaughtUp = frames == 0;
            idle.idle(frames);
        }
    }

    @Override
    public void close() {
        running = false;
        LockSupport.unpark(thread);
        if (!thread.equals(Thread.currentThread())) {
            CloseHelper.quietClose(() -> thread.join(TimeUnit.SECONDS.toMillis(5)));
        }
    }
}
