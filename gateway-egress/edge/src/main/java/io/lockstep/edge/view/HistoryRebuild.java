package io.lockstep.edge.view;

import io.lockstep.edge.store.HistoryStore;
import io.lockstep.edge.store.HistoryStore.Checkpoint;
import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Brings a store up to date on a thread of its own, with a second history that reads the log from the store's checkpoint. */
final class HistoryRebuild implements EventListener, AutoCloseable {
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);
    private static final long MAX_UNSAVED = 200_000;

    /** The history that takes the store over. */
    @FunctionalInterface
    interface Successor {
        /**
         * @param save commits the store at this position
         * @return whether it has taken the store
         */
        boolean offer(long position, Supplier<Checkpoint> save);
    }

    private final CellHistory history;
    private final HistoryStore store;
    private final @Nullable Checkpoint start;
    private final Successor successor;
    private final EventStream stream;
    private final Thread thread;
    private @Nullable HistoryWriter writer;
    private boolean hasGap;
    private volatile boolean hasEnded;
    private volatile @Nullable Exception failure;

    HistoryRebuild(
            int firstSource, HistoryStore store, Function<StreamStart, EventStream> streams, Successor successor) {
        this.store = store;
        this.successor = successor;
        history = new CellHistory(firstSource);
        start = store.checkpoint();
        stream = streams.apply(
                start == null
                        ? StreamStart.BEGINNING
                        : StreamStart.resume(start.cell(), Cursor.endOf(start.position()), start.timeNs()));
        thread = Thread.ofPlatform().daemon().name("history-rebuild").start(this::run);
    }

    private void run() {
        try {
            stream.run(history.and(this));
        } catch (IOException | RuntimeException e) {
            failure = e;
        }
        hasEnded = true;
    }

    /** Whether it has failed, or handed the store over. */
    boolean hasEnded() {
        return hasEnded;
    }

    @Nullable
    Exception failure() {
        return failure;
    }

    @Override
    public Set<EventKind> kinds() {
        return Set.of();
    }

    @Override
    public void onEvent(Event event) {}

    /** The history then begins after the gap. */
    @Override
    public void onGap(long from, long to) {
        hasGap = true;
    }

    @Override
    public synchronized void onStart(EventContext context) {
        if (hasEnded) {
            return;
        }
        final StoredHistory stored = new StoredHistory(history, context, store);
        if (start != null && start.position() == context.position()) {
            stored.restore();
        } else if (start == null || hasGap) {
            store.clear();
        } else {
            throw EventStreamException.cursorNotInLog(Cursor.endOf(start.position()));
        }
        writer = new HistoryWriter(stored, SAVE_INTERVAL, MAX_UNSAVED);
    }

    @Override
    public synchronized void onEntryEnd(long position, long timeNs) {
        final HistoryWriter current = Objects.requireNonNull(writer);
        if (!hasEnded) {
            current.onEntryEnd(timeNs);
            if (successor.offer(position, () -> current.save(timeNs))) {
                hasEnded = true;
            }
        }
    }

    /** Afterwards it no longer touches the store. */
    @Override
    public void close() {
        synchronized (this) {
            hasEnded = true;
        }
        CloseHelper.quietClose(stream);
        CloseHelper.quietClose(() -> thread.join(Duration.ofSeconds(5)));
    }
}
