package io.lockstep.edge.view;

import io.lockstep.events.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A ring buffer of a channel's latest events. The observer's thread writes it, and any thread may read it. */
public final class EventLog<T> {
    /** @param before the channel's previous event, so that a reader can detect a gap */
    public record Event<T>(Cursor at, Cursor before, T data) {}

    /** Precedes all events of a channel. */
    public static final Cursor START = new Cursor(0, 0);

    private final List<Event<T>> ring = new ArrayList<>();
    private final int capacity;
    private long count;
    private Cursor last = START;
    private Cursor lastEvicted = START;

    EventLog(int capacity) {
        this.capacity = capacity;
    }

    synchronized void append(long position, T data) {
        final Cursor at = new Cursor(position, position == last.position() ? last.index() + 1 : 0);
        final Event<T> event = new Event<>(at, last, data);
        if (count < capacity) {
            ring.add(event);
        } else {
            lastEvicted = ring.set((int) (count % capacity), event).at();
        }
        last = at;
        count++;
    }

    /** Marks all events up to a log position as unavailable, as after a start from a snapshot. */
    synchronized void reset(long position) {
        ring.clear();
        count = 0;
        last = Cursor.endOf(position);
        lastEvicted = last;
    }

    /**
     * The events after a cursor, oldest first.
     *
     * @return null if some of them are no longer retained
     */
    public synchronized @Nullable List<Event<T>> after(Cursor cursor, int max) {
        return cursor.compareTo(lastEvicted) < 0 ? null : range(indexAfter(cursor), max);
    }

    /**
     * The events that pass a filter, newest first.
     *
     * @param before only events before this one; null starts at the newest
     */
    public synchronized List<Event<T>> newest(@Nullable Cursor before, Predicate<T> filter, int max) {
        final List<Event<T>> events = new ArrayList<>();
        for (long i = (before == null ? count : indexAfter(before)) - 1; i >= first() && events.size() < max; i--) {
            final Event<T> event = get(i);
            if (!event.at().equals(before) && filter.test(event.data())) {
                events.add(event);
            }
        }
        return events;
    }

    /** The data of the latest events, oldest first. */
    public synchronized List<T> latest(int max) {
        return range(Math.max(first(), count - max), max).stream()
                .map(Event::data)
                .toList();
    }

    /** The cursor of the latest event. */
    public synchronized Cursor last() {
        return last;
    }

    private List<Event<T>> range(long from, int max) {
        return LongStream.range(from, Math.min(count, from + max))
                .mapToObj(this::get)
                .toList();
    }

    private long first() {
        return Math.max(0, count - capacity);
    }

    private Event<T> get(long index) {
        return ring.get((int) (index % capacity));
    }

    private long indexAfter(Cursor cursor) {
        long low = first();
        long high = count;
        while (low < high) {
            final long middle = (low + high) >>> 1;
            if (get(middle).at().compareTo(cursor) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
