package io.lockstep.gatewayegress.observer;

import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Finds a {@link Fork} in a replay: the new history begins with an election that is later than the reader's cursor. */
public final class ForkSearch implements Observer.Listener {
    private static final long MAX_IDLE_SECONDS = 30;

    private final StreamStart cursor;
    private final @Nullable Fork previous;
    private final CompletableFuture<Optional<Fork>> result = new CompletableFuture<>();
    private long commonPosition;
    private long commonTimeNs;
    private long entryPosition;
    private long entryTimeNs;
    private boolean isElection;
    private long laterSnapshot;

    /** @param previous the reader's last fork, if it has passed one */
    public ForkSearch(StreamStart cursor, @Nullable Fork previous) {
        this.cursor = cursor;
        this.previous = previous;
    }

    /**
     * Replays from ever earlier snapshots, until one precedes the fork.
     *
     * @param observers starts an observer at the last snapshot at or before a position
     */
    public static Optional<Fork> run(
            StreamStart cursor, @Nullable Fork previous, BiFunction<Long, Observer.Listener, Observer> observers)
            throws IOException, InterruptedException {
        long before = cursor.after().position();
        while (true) {
            final ForkSearch search = new ForkSearch(cursor, previous);
            try (Observer observer = observers.apply(before - 1, search)) {
                final Optional<Fork> fork = search.await(observer);
                if (search.laterSnapshot == 0) {
                    return fork;
                }
                before = search.laterSnapshot;
            }
        }
    }

    private Optional<Fork> await(Observer observer) throws IOException, InterruptedException {
        while (true) {
            final long position = observer.position();
            try {
                return result.get(MAX_IDLE_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                throw new IOException("cannot find where the log was restored", e.getCause());
            } catch (TimeoutException e) {
                if (observer.position() == position) {
                    throw new IOException("no member delivers the restored log", e);
                }
            }
        }
    }

    /** Empty if the log still has the cursor's entry, or its timestamps do not show the fork. */
    public CompletableFuture<Optional<Fork>> result() {
        return result;
    }

    @Override
    public void onBegunFromSnapshot(EngineHost host, long position) {
        final long timeNs = host.state().clock().nowNs();
        if (timeNs > cursor.timeNs() || precedesPrevious(position, timeNs)) {
            laterSnapshot = position;
            result.complete(Optional.empty());
        }
        commonPosition = position;
    }

    @Override
    public void onEntry(EngineHost host, long position, long timeNs) {
        entryPosition = position;
        entryTimeNs = timeNs;
        isElection = false;
    }

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {
        isElection = true;
    }

    @Override
    public void onApplied(EngineHost host) {
        if (previous != null && precedesPrevious(entryPosition, entryTimeNs)) {
            result.complete(Optional.of(new Fork(previous.position(), previous.timeNs(), entryTimeNs)));
        } else if (entryTimeNs > cursor.timeNs() && isElection && cursor.timeNs() != 0) {
            result.complete(Optional.of(new Fork(commonPosition, commonTimeNs, entryTimeNs)));
        } else if (entryTimeNs > cursor.timeNs()
                || entryPosition >= cursor.after().position()) {
            result.complete(Optional.empty());
        }
        commonPosition = entryPosition;
        commonTimeNs = entryTimeNs;
    }

    /** A second restore, from a newer backup, brings back the history that the reader has left at its previous fork. */
    private boolean precedesPrevious(long position, long timeNs) {
        return previous != null && position > previous.position() && timeNs < previous.restartNs();
    }

    @Override
    public void onCaughtUp(EngineHost host) {}

    @Override
    public void onGap(long from, long to) {
        onFailure(EventStreamException.gap(from, to));
    }

    @Override
    public void onFailure(Throwable failure) {
        result.completeExceptionally(failure);
    }
}
