package io.lockstep.edge.view;

import io.lockstep.edge.store.StoreException;
import io.lockstep.edge.store.Table;
import io.lockstep.events.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A channel's latest events. Once it has been saved to a table, only the most recent ones stay in memory. The observer's thread writes
 * it, and any thread may read it.
 */
public final class EventLog<T> {
    /** @param before the channel's previous event, so that a reader can detect a gap */
    public record Event<T>(Cursor at, Cursor before, T data) {}

    /** The range of indexes that is retained, and the cursor of the last event. */
    record Extent(long first, long count, Cursor last) {}

    /** Precedes all events of a channel. */
    public static final Cursor START = new Cursor(0, 0);

    /** The saved events that stay in memory, for the live stream's clients. */
    private static final int CACHED = 1_000;
    /** A search reads so many events at a time, so that it does not hold up the observer. */
    private static final int CHUNK = 256;

    private final List<Event<T>> recent = new ArrayList<>();
    private final int capacity;
    private final int storedCapacity;
    private @Nullable Table<Event<T>> table;
    private long first;
    private long count;
    private long savedCount;
    private Cursor last = START;

    EventLog(int capacity) {
        this(capacity, capacity);
    }

    EventLog(int capacity, int storedCapacity) {
        this.capacity = capacity;
        this.storedCapacity = storedCapacity;
    }

    synchronized void append(long position, T data) {
        final Cursor at = new Cursor(position, position == last.position() ? last.index() + 1 : 0);
        recent.add(new Event<>(at, last, data));
        last = at;
        count++;
        first = Math.max(first, count - (table == null ? capacity : storedCapacity));
        if (first - firstInMemory() > capacity / 4) {
            evictBefore(first);
        }
    }

    private long firstInMemory() {
        return count - recent.size();
    }

    private void evictBefore(long index) {
        recent.subList(0, (int) Math.max(0, index - firstInMemory())).clear();
    }

    /** Marks all events up to a log position as unavailable, as after a start from a snapshot. */
    synchronized void reset(long position) {
        restore(null, new Extent(0, 0, position == 0 ? START : Cursor.endOf(position)));
    }

    synchronized void restore(@Nullable Table<Event<T>> from, Extent extent) {
        recent.clear();
        table = from;
        first = extent.first;
        count = extent.count;
        savedCount = count;
        last = extent.last;
    }

    /** Adds the new events to a table, which must be empty at the first call. */
    synchronized Extent save(Table<Event<T>> to) {
        for (long index = Math.max(savedCount, first); index < count; index++) {
            to.put(index, get(index));
        }
        to.removeBefore(first);
        table = to;
        savedCount = count;
        evictBefore(count - CACHED);
        return new Extent(first, count, last);
    }

    synchronized long unsaved() {
        return count - savedCount;
    }

    /** Continues with the events that are in memory. */
    synchronized void detach() {
        table = null;
        first = Math.max(first, firstInMemory());
        savedCount = 0;
    }

    /** Whether older events than the retained ones have been dropped. */
    public synchronized boolean hasDropped() {
        return first > 0;
    }

    /**
     * The events after a cursor, oldest first.
     *
     * @return null if some of them are no longer retained
     */
    public @Nullable List<Event<T>> after(Cursor cursor, int max) {
        return read(() -> {
            final long index = indexAfter(cursor);
            final Cursor previous = index < count ? get(index).before() : last;
            return cursor.compareTo(previous) < 0 ? null : range(index, max);
        });
    }

    /**
     * The events that pass a filter, newest first.
     *
     * @param before only events before this one; null starts at the newest
     */
    public List<Event<T>> newest(@Nullable Cursor before, Predicate<T> filter, int max) {
        final List<Event<T>> events = new ArrayList<>();
        List<Event<T>> chunk = chunkBefore(before);
        while (!chunk.isEmpty()) {
            chunk.reversed().stream()
                    .filter(event -> filter.test(event.data()))
                    .limit(max - events.size())
                    .forEachOrdered(events::add);
            chunk = events.size() < max ? chunkBefore(chunk.getFirst().at()) : List.of();
        }
        return events;
    }

    /** Visits all retained events, newest first. */
    void forEach(Consumer<T> visitor) {
        for (List<Event<T>> chunk = chunkBefore(null);
                !chunk.isEmpty();
                chunk = chunkBefore(chunk.getFirst().at())) {
            chunk.reversed().forEach(event -> visitor.accept(event.data()));
        }
    }

    private List<Event<T>> chunkBefore(@Nullable Cursor before) {
        return read(() -> {
            long end = before == null ? count : indexAfter(before);
            end -= end > first && get(end - 1).at().equals(before) ? 1 : 0;
            final long from = Math.max(first, end - CHUNK);
            return range(from, (int) (end - from));
        });
    }

    /** The data of the latest events, oldest first. */
    public List<T> latest(int max) {
        return newest(null, _ -> true, max).reversed().stream().map(Event::data).toList();
    }

    /** The cursor of the latest event. */
    public synchronized Cursor last() {
        return last;
    }

    /** A table that fails is given up; its store is then rebuilt. */
    private synchronized <R extends @Nullable Object> R read(Supplier<R> query) {
        try {
            return query.get();
        } catch (StoreException _) {
            detach();
            return query.get();
        }
    }

    private List<Event<T>> range(long from, int max) {
        return LongStream.range(from, Math.min(count, from + max))
                .mapToObj(this::get)
                .toList();
    }

    private Event<T> get(long index) {
        return index < firstInMemory()
                ? Objects.requireNonNull(table).get(index)
                : recent.get((int) (index - firstInMemory()));
    }

    private long indexAfter(Cursor cursor) {
        if (last.compareTo(cursor) <= 0) {
            return count;
        }
        final boolean isRecent = !recent.isEmpty() && recent.getFirst().before().compareTo(cursor) <= 0;
        long low = isRecent ? Math.max(first, firstInMemory()) : first;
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
