package io.lockstep.edge.view;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The latest events of a channel, in their order. Written by the observer's thread, read by all. */
public final class EventLog {
    /**
     * One event.
     *
     * @param before the event before it in this channel, so that a reader sees whether it missed one
     * @param data as JSON; nobody changes it
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record Event(Cursor at, Cursor before, long timeNs, byte[] data) {}

    private final @Nullable Event[] ring;
    private long count;
    private Cursor last = Cursor.START;
    private Cursor forgotten = Cursor.START;

    EventLog(int remembered) {
        ring = new @Nullable Event[remembered];
    }

    synchronized void append(long position, long timeNs, byte[] data) {
        final Cursor at = new Cursor(position, position == last.position() ? last.index() + 1 : 0);
        final int slot = (int) (count % ring.length);
        final Event oldest = ring[slot];
        if (oldest != null) {
            forgotten = oldest.at();
        }
        ring[slot] = new Event(at, last, timeNs, data);
        last = at;
        count++;
    }

    /** Nothing is known of what happened up to here. */
    synchronized void forget(long position) {
        Arrays.fill(ring, null);
        count = 0;
        last = new Cursor(position, Integer.MAX_VALUE);
        forgotten = last;
    }

    /**
     * The events behind a place, the oldest first.
     *
     * @return null where some of them are forgotten
     */
    public synchronized @Nullable List<Event> after(Cursor place, int most) {
        return place.compareTo(forgotten) < 0 ? null : part(indexBehind(place), most);
    }

    /**
     * The events that pass a filter, the newest first.
     *
     * @param before only events before this one; null starts at the newest
     */
    public synchronized List<Event> newest(@Nullable Cursor before, Predicate<byte[]> filter, int most) {
        final List<Event> events = new ArrayList<>();
        for (long i = (before == null ? count : indexBehind(before)) - 1; i >= first() && events.size() < most; i--) {
            final Event event = get(i);
            if (!event.at().equals(before) && filter.test(event.data())) {
                events.add(event);
            }
        }
        return events;
    }

    /** The latest, the oldest first. */
    public synchronized List<Event> latest(int most) {
        return part(Math.max(first(), count - most), most);
    }

    /** Of the latest event. */
    public synchronized Cursor last() {
        return last;
    }

    private List<Event> part(long from, int most) {
        final List<Event> events = new ArrayList<>();
        for (long i = from; i < count && events.size() < most; i++) {
            events.add(get(i));
        }
        return events;
    }

    private long first() {
        return Math.max(0, count - ring.length);
    }

    private Event get(long index) {
        final Event event = ring[(int) (index % ring.length)];
        if (event == null) {
            throw new IllegalStateException("no event " + index);
        }
        return event;
    }

    /** Of the first event behind a place. */
    private long indexBehind(Cursor place) {
        long low = first();
        long high = count;
        while (low < high) {
            final long middle = (low + high) >>> 1;
            if (get(middle).at().compareTo(place) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
