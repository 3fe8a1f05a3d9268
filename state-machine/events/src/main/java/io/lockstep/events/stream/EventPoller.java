package io.lockstep.events.stream;

import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a consumer pull batches from a stream, which runs on a thread of its own. The stream pauses while the buffer is full, so
 * memory stays bounded however long the consumer stops.
 */
public final class EventPoller implements AutoCloseable {
    /**
     * The next events, possibly none.
     *
     * @param cell the cell's identity, to be stored with the cursor
     * @param cursor follows these events; it also advances over entries without events
     * @param timeNs the timestamp of the cursor's entry, to be stored with it; 0 if it is unknown
     * @param isCaughtUp whether the batch reaches the current end of the log
     * @param isLast whether the stream has ended
     */
    public record Batch(
            List<Event> events, String cell, Cursor cursor, long timeNs, boolean isCaughtUp, boolean isLast) {}

    private final EventStream stream;
    private final Set<EventKind> kinds;
    private final int capacity;
    private final Consumer<EventContext> atStart;
    private final boolean startsAtSnapshot;
    private final Object lock = new Object();
    private final Deque<Event> buffer = new ArrayDeque<>();
    private String cell;
    private long completedPosition;
    private long completedTimeNs;
    private Cursor cursor;
    private long cursorTimeNs;
    private boolean isCaughtUp;
    private boolean hasEnded;
    private @Nullable Throwable failure;

    /** The events at this position describe a snapshot, and have the engine's time instead of an entry's timestamp. */
    private volatile long snapshotPosition;

    /**
     * Starts the stream.
     *
     * @param start the one that the stream was created with
     * @param capacity the maximum number of buffered events
     */
    public EventPoller(EventStream stream, StreamStart start, Set<EventKind> kinds, int capacity) {
        this(stream, start, kinds, capacity, _ -> {});
    }

    /** @param atStart sees the engine at the cursor, on the stream's thread, before any event is buffered */
    public EventPoller(
            EventStream stream, StreamStart start, Set<EventKind> kinds, int capacity, Consumer<EventContext> atStart) {
        if (capacity < 1) {
            throw new IllegalArgumentException("capacity must be positive, but is " + capacity);
        }
        this.stream = stream;
        this.atStart = atStart;
        this.kinds = Set.copyOf(kinds);
        this.capacity = capacity;
        cell = start.cell();
        cursor = start.after();
        cursorTimeNs = start.timeNs();
        startsAtSnapshot = start.atLatestSnapshot();
        Thread.ofPlatform().daemon().name("event-poller").start(this::run);
    }

    private void run() {
        Throwable thrown = null;
        try {
            stream.run(new Producer());
        } catch (IOException | RuntimeException | Error e) {
            thrown = e;
        }
        end(thrown);
    }

    private void end(@Nullable Throwable thrown) {
        synchronized (lock) {
            if (!hasEnded) {
                failure = thrown;
            }
            hasEnded = true;
            lock.notifyAll();
        }
    }

    /**
     * Returns as soon as an event is buffered, or with an empty batch after the timeout. A failure of the stream is thrown once all
     * events before it have been returned, unless the log may have lost them.
     *
     * @throws EventStreamException if the log cannot continue from the cursor
     * @throws IOException for any other failure of the stream
     */
    public Batch poll(int maxEvents, Duration timeout) throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        synchronized (lock) {
            while (buffer.isEmpty() && !hasEnded && deadlineNs - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(lock, deadlineNs - System.nanoTime());
            }
            if (failure instanceof EventStreamException refusal
                    && (buffer.isEmpty() || EventStreamException.isLostHistory(refusal))) {
                throw refusal;
            } else if (buffer.isEmpty() && failure != null) {
                throw new IOException("the event stream failed: " + failure, failure);
            }
            return take(maxEvents);
        }
    }

    private Batch take(int maxEvents) {
        final List<Event> events = new ArrayList<>();
        while (events.size() < maxEvents && !buffer.isEmpty()) {
            events.add(buffer.removeFirst());
        }
        lock.notifyAll();
        if (!events.isEmpty()) {
            cursor = events.getLast().cursor();
            cursorTimeNs =
                    cursor.position() == snapshotPosition ? 0 : events.getLast().timeNs();
        }
        final boolean isDrained = buffer.isEmpty();
        if (isDrained && completedPosition >= cursor.position()) {
            cursor = Cursor.endOf(completedPosition);
            cursorTimeNs = completedTimeNs;
        }
        return new Batch(
                events, cell, cursor, cursorTimeNs, isDrained && isCaughtUp, isDrained && hasEnded && failure == null);
    }

    /** See {@link EventStream#acknowledge}. */
    public void acknowledge(Cursor stored) {
        stream.acknowledge(stored);
    }

    @Override
    public void close() {
        end(null);
        stream.close();
    }

    private final class Producer implements EventListener {
        private @Nullable EventContext context;

        @Override
        public Set<EventKind> kinds() {
            return kinds;
        }

        @Override
        public void onStart(EventContext started) {
            context = started;
            atStart.accept(started);
            if (startsAtSnapshot) {
                snapshotPosition = started.position();
            }
        }

        @Override
        public void onEvent(Event event) {
            synchronized (lock) {
                try {
                    while (buffer.size() >= capacity && !hasEnded) {
                        lock.wait();
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    end(e);
                }
                if (!hasEnded) {
                    buffer.addLast(event);
                    cell = event.header().cell();
                    lock.notifyAll();
                }
            }
        }

        @Override
        public void onEntryEnd(long position, long timeNs) {
            synchronized (lock) {
                if (!hasEnded) {
                    completedPosition = position;
                    completedTimeNs = timeNs;
                    cell = Objects.requireNonNull(context).cell();
                    isCaughtUp = false;
                }
            }
        }

        @Override
        public void onCaughtUp() {
            synchronized (lock) {
                isCaughtUp = true;
            }
        }
    }
}
