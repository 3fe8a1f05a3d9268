package io.lockstep.connect;

import io.lockstep.connect.runtime.ConnectorThread;
import io.lockstep.connect.runtime.EventSource;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.services.Await;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A log of events in memory. Its streams follow it as it grows. */
public final class SampleLog implements EventSource {
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final AtomicLong delivered = new AtomicLong();
    private volatile String cell = SampleEvents.CELL;
    private volatile List<Event> state = List.of();
    private volatile boolean isPurged;
    private volatile @Nullable Fork fork;
    private volatile long durablePosition = Long.MAX_VALUE;
    private volatile @Nullable Thread streamThread;
    private final AtomicInteger openStreams = new AtomicInteger();

    public void append(List<? extends Event> more) {
        events.addAll(more);
    }

    public void append(Event... more) {
        append(List.of(more));
    }

    public List<Event> events() {
        return events;
    }

    /** How many events its streams have delivered. */
    public long delivered() {
        return delivered.get();
    }

    /** Whether the latest stream waits for its listener. At the end of the log, it waits with a timeout instead. */
    public boolean isBlocked() {
        final Thread thread = streamThread;
        return thread != null && thread.getState() == Thread.State.WAITING;
    }

    /** How many of its streams are not closed. */
    public int openStreams() {
        return openStreams.get();
    }

    public SampleLog ofCell(String identity) {
        cell = identity;
        return this;
    }

    /** Keeps the first events, and refuses later cursors until the fork has been searched. */
    public Fork restore(int kept) {
        final Event last = events.get(kept - 1);
        final Fork restored =
                new Fork(last.position(), last.timeNs(), events.getLast().timeNs() + 1);
        events.subList(kept, events.size()).clear();
        fork = restored;
        return restored;
    }

    @Override
    public Optional<Fork> findFork(StreamStart cursor, @Nullable Fork previous) {
        final Optional<Fork> found = Optional.ofNullable(fork);
        fork = null;
        return found;
    }

    public void setDurablePosition(long position) {
        durablePosition = position;
    }

    @Override
    public void awaitDurable(long position) throws IOException {
        if (position > durablePosition) {
            throw new IOException("not fsynced");
        }
    }

    /** From now on its beginning is missing. */
    public void purge() {
        isPurged = true;
    }

    /** Waits until a connector has committed the last event. */
    public void awaitCopy(ConnectorThread connector) throws Exception {
        try {
            Await.until(
                    "the last event",
                    () -> connector.status().position() > events.getLast().position());
        } catch (TimeoutException e) {
            throw new AssertionError(connector.status().toString(), e);
        }
    }

    public static EventPoller.Batch batch(Event event) {
        return new EventPoller.Batch(List.of(event), SampleEvents.CELL, event.cursor(), event.timeNs(), true, false);
    }

    /** What its streams report as the engine's state at their start. */
    public void setState(Event... atStart) {
        state = List.of(atStart);
    }

    /** A context that has only a cell, a position and these events as its state. */
    public static EventContext context(String cell, long position, Event... state) {
        return (EventContext) Proxy.newProxyInstance(
                EventContext.class.getClassLoader(),
                new Class<?>[] {EventContext.class},
                (_, method, _) -> switch (method.getName()) {
                    case "cell" -> cell;
                    case "currentState" -> List.of(state);
                    default -> position;
                });
    }

    @Override
    public EventStream open(StreamStart start, @Nullable String readerName) {
        openStreams.incrementAndGet();
        return new EventStream() {
            private volatile boolean isClosed;

            @Override
            public void run(EventListener listener) {
                streamThread = Thread.currentThread();
                if (!start.cell().isEmpty() && !start.cell().equals(cell)) {
                    throw EventStreamException.differentCell(start.cell(), cell);
                } else if (fork != null) {
                    throw EventStreamException.cursorNotInLog(start.after());
                } else if (isPurged && start.after().position() == 0) {
                    listener.onGap(0, 32);
                }
                listener.onStart(context(cell, 0, state.toArray(Event[]::new)));
                for (int next = 0; !isClosed; ) {
                    if (next < events.size()) {
                        deliver(next++, start, listener);
                    } else {
                        // Like the timer entries of a real log, this moves the cursor past the last event.
                        if (next > 0) {
                            listener.onEntryEnd(
                                    events.get(next - 1).position() + 1,
                                    events.get(next - 1).timeNs());
                        }
                        listener.onCaughtUp();
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
                    }
                }
            }

            @Override
            public void close() {
                openStreams.addAndGet(isClosed ? 0 : -1);
                isClosed = true;
            }
        };
    }

    private void deliver(int index, StreamStart start, EventListener listener) {
        final Event event = events.get(index);
        if (event.cursor().compareTo(start.after()) <= 0) {
            return;
        }
        if (listener.kinds().contains(EventKind.of(event))) {
            listener.onEvent(event);
            delivered.incrementAndGet();
        }
        if (index + 1 == events.size() || events.get(index + 1).position() > event.position()) {
            listener.onEntryEnd(event.position(), event.timeNs());
        }
    }
}
