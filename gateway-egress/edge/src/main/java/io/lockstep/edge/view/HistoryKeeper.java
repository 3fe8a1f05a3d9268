package io.lockstep.edge.view;

import io.lockstep.edge.store.HistoryStore;
import io.lockstep.edge.store.HistoryStore.Checkpoint;
import io.lockstep.edge.store.StoreException;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.session.Writers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a live history, which starts at the latest snapshot, its past from a {@link HistoryStore}, and keeps the store up to date.
 * The live history takes the store over when it passes the store's checkpoint. If it is already past it, a {@link HistoryRebuild} first
 * catches up. No failure of the store stops the live stream.
 *
 * <p>It must listen to the live stream after the history. The replica's lock guards its fields.
 */
public final class HistoryKeeper implements EventListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryKeeper.class);
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(5);
    /** Keeps each save short, because queries and commands wait for it. */
    private static final long MAX_UNSAVED = 2_000;

    private static final long MIN_RETRY_NS = Duration.ofSeconds(1).toNanos();
    private static final long MAX_RETRY_NS = Duration.ofHours(1).toNanos();

    private final CellHistory history;
    private final Replica replica;
    private final Path file;
    private final Function<StreamStart, EventStream> streams;
    private @Nullable HistoryStore store;
    private @Nullable EventContext context;
    private long entryTimeNs;
    /** The checkpoint that the live history has yet to reach. */
    private @Nullable Checkpoint awaited;
    /** Exists while the live history has the store. */
    private @Nullable HistoryWriter writer;

    // Used only by the thread that polls.
    private @Nullable HistoryRebuild rebuild;
    private long retryDelayNs;
    private long retryNs = System.nanoTime();

    /** @param streams opens another stream of the same log */
    public HistoryKeeper(CellHistory history, Replica replica, Path file, Function<StreamStart, EventStream> streams) {
        this.history = history;
        this.replica = replica;
        this.file = file;
        this.streams = streams;
        history.outcomes().setLacksOlder(true);
        store = open(false);
        withStore(opened -> awaited = opened.checkpoint());
    }

    private @Nullable HistoryStore open(boolean replaces) {
        try {
            return replaces ? HistoryStore.create(file) : HistoryStore.open(file);
        } catch (IOException e) {
            retryLater("cannot open " + file + ": " + e.getMessage());
            return null;
        }
    }

    private void retryLater(String problem) {
        LOG.warn("the history is incomplete: {}", problem);
        retryNs = System.nanoTime() + retryDelayNs;
        retryDelayNs = Math.clamp(4 * retryDelayNs, MIN_RETRY_NS, MAX_RETRY_NS);
    }

    private void withStore(Consumer<HistoryStore> step) {
        try {
            if (store != null && store.failure() == null) {
                step.accept(store);
            }
        } catch (StoreException _) {
            // The store remembers it for the next poll.
        }
    }

    @Override
    public Set<EventKind> kinds() {
        return Set.of();
    }

    @Override
    public void onEvent(Event event) {}

    @Override
    public void onGap(long from, long to) {}

    @Override
    public void onStart(EventContext started) {
        final Checkpoint checkpoint = awaited;
        context = started;
        entryTimeNs = 0;
        writer = null;
        awaited = null;
        history.outcomes().setLacksOlder(hasForgottenWriters(started));
        if (started.position() == 0) {
            withStore(opened -> {
                opened.clear();
                writer = new HistoryWriter(stored(opened), SAVE_INTERVAL, MAX_UNSAVED);
            });
        } else if (checkpoint != null && !checkpoint.cell().equals(started.cell())) {
            discard();
        } else if (checkpoint != null && checkpoint.position() > started.position()) {
            awaited = checkpoint;
        }
    }

    /** A snapshot has only the latest commands of each source. */
    private boolean hasForgottenWriters(EventContext started) {
        return IntStream.range(history.firstSource(), history.firstSource() + CellHistory.SOURCES)
                .mapToObj(started.state().sources()::find)
                .anyMatch(source -> source != null && source.writers().size() == Writers.REMEMBERED);
    }

    @Override
    public void onEntryEnd(long position, long timeNs) {
        entryTimeNs = timeNs;
        final HistoryWriter current = writer;
        final Checkpoint checkpoint = awaited;
        if (current != null) {
            withStore(_ -> current.onEntryEnd(timeNs));
        } else if (checkpoint != null && position == checkpoint.position() && timeNs == checkpoint.timeNs()) {
            takeOver();
        } else if (checkpoint != null
                && (position >= checkpoint.position()
                        || timeNs > checkpoint.timeNs() + StreamStart.CLOCK_TOLERANCE_NS)) {
            discard();
        }
    }

    private StoredHistory stored(HistoryStore opened) {
        return new StoredHistory(history, Objects.requireNonNull(context), opened);
    }

    private void takeOver() {
        awaited = null;
        withStore(opened -> {
            writer = new HistoryWriter(stored(opened), SAVE_INTERVAL, MAX_UNSAVED);
            stored(opened).restore();
            LOG.info("the history is loaded from {}", file);
        });
    }

    private void discard() {
        LOG.warn("{} describes another log, or one from before a restore, and is rebuilt", file);
        awaited = null;
        withStore(HistoryStore::clear);
    }

    /** On the rebuild's thread. It must not be behind the live history, which cannot go back. */
    private boolean offer(long position, Supplier<Checkpoint> save) {
        return position >= history.position()
                && replica.ask(_ -> {
                    if (position < history.position()) {
                        return false;
                    }
                    awaited = save.get();
                    if (position == history.position()) {
                        takeOver();
                    }
                    return true;
                });
    }

    /** Reopens or replaces a store that has failed, and starts or ends a rebuild. To be called a few times a second, always on the same thread. */
    public void poll() {
        final HistoryStore current = store;
        final StoreException failure = current == null ? null : current.failure();
        if (rebuild != null && (rebuild.hasEnded() || failure != null)) {
            endRebuild(rebuild);
        } else if (current != null && failure != null) {
            setStore(null);
            current.close();
            if (failure.isDamage()) {
                retryLater(file + " has failed, and is rebuilt from the log: " + failure.getMessage());
                setStore(open(true));
            } else {
                retryLater(file + " is kept, and opened again later. Check its disk: " + failure.getMessage());
            }
        } else if (rebuild == null && System.nanoTime() - retryNs >= 0) {
            if (current == null) {
                setStore(open(false));
            } else if (replica.ask(_ -> context != null && writer == null && awaited == null)) {
                LOG.info("reading the history from the log into {}", file);
                withStore(opened -> rebuild = new HistoryRebuild(history.firstSource(), opened, streams, this::offer));
            }
        }
    }

    private void endRebuild(HistoryRebuild ended) {
        final Exception failure = ended.failure();
        ended.close();
        rebuild = null;
        if (failure instanceof EventStreamException) {
            locked(this::discard);
        }
        if (failure != null && !(failure instanceof StoreException)) {
            retryLater(failure.toString());
        }
    }

    private void setStore(@Nullable HistoryStore next) {
        locked(() -> {
            if (writer != null) {
                writer.detach();
            }
            writer = null;
            awaited = null;
            store = next;
        });
    }

    private void locked(Runnable step) {
        replica.ask(_ -> {
            step.run();
            return true;
        });
    }

    /** To be called on the thread that polls. It saves the history, unless the live stream has failed within an entry. */
    @Override
    public void close() {
        CloseHelper.quietClose(rebuild);
        final HistoryStore current = store;
        locked(() -> {
            final HistoryWriter last = writer;
            if (last != null && entryTimeNs != 0 && !replica.hasFailed()) {
                withStore(_ -> last.save(entryTimeNs));
            }
            setStore(null);
        });
        CloseHelper.quietClose(current);
    }
}
