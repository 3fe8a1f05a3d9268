package io.lockstep.gatewayegress.observer;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.events.Cursor;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/** Reads events from the committed log of a running cell. It moves to another member when one fails, and ends only when closed. */
public final class LiveEventStream implements EventStream {
    private final ObservedLog log;
    private final String aeronDirectory;
    private final StrategyFactory strategies;
    private final StreamStart start;
    private final @Nullable String readerName;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile @Nullable Observer observer;
    private volatile @Nullable RetentionHold hold;
    private long sampledPosition = -1;
    private long sampledNs;

    /**
     * Connects when it is started.
     *
     * @param strategies must provide every strategy that the log uses
     * @param readerName a name from the members' setting {@code retain.readers}, which makes them keep the log after the
     *     acknowledged cursor; null holds nothing back
     */
    public LiveEventStream(
            ObservedLog log,
            String aeronDirectory,
            StrategyFactory strategies,
            StreamStart start,
            @Nullable String readerName) {
        this.log = log;
        this.aeronDirectory = aeronDirectory;
        this.strategies = strategies;
        this.start = start;
        this.readerName = readerName;
    }

    /** Like {@link #run}, but returns at once. A failure is logged, and ends the delivery of events. */
    public void start(EventListener listener) {
        start(listener, Observer.polling());
    }

    /** @param idle how it waits for the next entry */
    public synchronized void start(EventListener listener, IdleStrategy idle) {
        if (observer != null) {
            throw new IllegalStateException("the stream was already started");
        }
        if (end.isDone()) {
            return;
        }
        final boolean rebuildsBars = listener.kinds().contains(EventKind.BAR) && !start.atLatestSnapshot();
        EventListener all = listener;
        if (readerName != null) {
            final RetentionHold started = new RetentionHold(log.cluster(), readerName, rebuildsBars);
            hold = started;
            all = listener.and(started);
        }
        final ClusterAddress cluster = start.cell().isEmpty()
                ? log.cluster()
                : new ClusterAddress(
                        log.cluster().members(), log.cluster().egressHost(), CellIdentity.parse(start.cell()));
        final EventFollower follower = new EventFollower(all, start, end);
        observer = new Observer(
                new ObservedLog(cluster, log.principal(), start.replayFrom(), rebuildsBars),
                aeronDirectory,
                strategies,
                follower,
                (_, _, _) -> {},
                follower,
                idle);
    }

    /** The listener is called on the observer's thread. */
    @Override
    public void run(EventListener listener) throws IOException {
        start(listener);
        try {
            end.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading events");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IOException("cannot replay the log: " + e.getCause(), e);
        } finally {
            close();
        }
    }

    @Override
    public void acknowledge(Cursor cursor) {
        final RetentionHold current = hold;
        if (current != null) {
            current.acknowledge(cursor);
        }
    }

    /** The last acknowledged position that every member has received; -1 before the first, and without a reader name. */
    public long reportedPosition() {
        final RetentionHold current = hold;
        return current == null ? -1 : current.reported();
    }

    /** Why the stream has stopped; null if it has not failed. */
    public @Nullable Throwable failure() {
        return end.isCompletedExceptionally() ? end.exceptionNow() : null;
    }

    /** The end of the last replayed entry. */
    public long position() {
        final Observer current = observer;
        return current == null ? 0 : current.position();
    }

    @Override
    public synchronized Duration idleTime() {
        final long current = position();
        if (current != sampledPosition) {
            sampledPosition = current;
            sampledNs = System.nanoTime();
        }
        return Duration.ofNanos(System.nanoTime() - sampledNs);
    }

    /** Reads the engine's state between two entries, on the caller's thread. The stream must have been started. */
    public <T extends @Nullable Object> T ask(Function<EngineHost, T> query) {
        return Objects.requireNonNull(observer, "the stream was not started").ask(query);
    }

    @Override
    public void close() {
        synchronized (this) {
            end.complete(null);
        }
        CloseHelper.quietCloseAll(observer, hold);
    }
}
