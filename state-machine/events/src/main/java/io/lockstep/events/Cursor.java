package io.lockstep.events;

/** A place in a cell's event sequence. It is the same on every member, and stays valid across restarts and upgrades. */
public record Cursor(long position, int index) implements Comparable<Cursor> {
    /** The index that follows all events of an entry. */
    public static final int END_OF_ENTRY = Integer.MAX_VALUE;

    /** Precedes all events. */
    public static final Cursor START = endOf(0);

    public Cursor {
        if (position < 0 || index < 0) {
            throw new IllegalArgumentException(
                    "a cursor's position and index must not be negative, but are " + position + " and " + index);
        }
    }

    /** Follows all events of the entry that ends at this position. */
    public static Cursor endOf(long position) {
        return new Cursor(position, END_OF_ENTRY);
    }

    /** The position from which the log must be replayed to deliver the next event. */
    public long replayFrom() {
        return index == END_OF_ENTRY ? position : Math.max(0, position - 1);
    }

    @Override
    public int compareTo(Cursor other) {
        return position == other.position
                ? Integer.compare(index, other.index)
                : Long.compare(position, other.position);
    }

    @Override
    public String toString() {
        return index == END_OF_ENTRY ? Long.toString(position) : position + "." + index;
    }
}
