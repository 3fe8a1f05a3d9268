package io.lockstep.statemachine.engine;

/**
 * The ids of the latest fills or bookings, in the order of their arrival, to recognise duplicates. Each has a <em>cursor</em>, from which
 * the venue's history can be read: the id itself if the venue's ids rise, otherwise the venue's time.
 */
public final class SeenIds {
    /** A history that is read by time is read again from this long before its latest fill, because a venue can list a fill late. */
    public static final long OVERLAP_NS = 30_000_000_000L;

    /** A gateway that takes over reads this many again: its predecessor may have missed one, and died after it reported a later one. */
    private static final int READ_AGAIN = 256;

    private static final int MAX_IN_OVERLAP = 65_536;

    private long[] ids = new long[0];
    private long[] cursors = new long[0];
    private int first;
    private int size;
    private boolean isTimed;
    private long forgotten;
    private long greatest = Long.MIN_VALUE;

    public boolean contains(long id) {
        if (!isTimed && id > greatest) {
            return false;
        }
        for (int age = size - 1; age >= 0; age--) { // most duplicates are recent
            if (id(age) == id) {
                return true;
            }
        }
        return false;
    }

    /** Adds an id of a venue whose ids rise. */
    public void add(long id, int capacity) {
        if (size == ids.length && size >= capacity) {
            forgetOldest();
        }
        append(id, id, capacity);
    }

    /** Adds an unordered id. Ids that a gateway may read again are kept beyond the capacity. */
    public void addTimed(long id, long venueTimeNs, int capacity) {
        while (size == MAX_IN_OVERLAP
                || (size >= Math.max(capacity, READ_AGAIN) && cursor(0) < cursor(size - READ_AGAIN) - OVERLAP_NS)) {
            forgetOldest();
        }
        restoreTimed(id, venueTimeNs);
    }

    /** Whether a greater cursor came before. */
    public boolean isLate(long cursor) {
        return cursor < Math.max(greatest, forgotten);
    }

    public boolean isTimed() {
        return isTimed;
    }

    /** The greatest cursor of a forgotten id; 0 if none was forgotten. */
    public long forgotten() {
        return forgotten;
    }

    /** The cursor after which a gateway reads when it takes over: what it finds is new, or is still known here. */
    public long pickUp() {
        long cursor = 0;
        for (int age = 0; age < size - READ_AGAIN; age++) {
            cursor = Math.max(cursor, cursor(age));
        }
        return Math.max(forgotten, isTimed ? Math.min(cursor, greatest - OVERLAP_NS) : cursor);
    }

    public int size() {
        return size;
    }

    /** @param age 0 is the oldest */
    public long id(int age) {
        return ids[index(age)];
    }

    /** @param age 0 is the oldest */
    public long cursor(int age) {
        return cursors[index(age)];
    }

    public void restoreForgotten(long cursor) {
        forgotten = cursor;
    }

    public void restoreTimed(long id, long venueTimeNs) {
        isTimed = true;
        append(id, venueTimeNs, MAX_IN_OVERLAP);
    }

    private int index(int age) {
        return first + age < ids.length ? first + age : first + age - ids.length;
    }

    private void forgetOldest() {
        forgotten = Math.max(forgotten, cursor(0));
        first = index(1);
        size--;
    }

    private void append(long id, long cursor, int capacity) {
        if (size == ids.length) {
            grow(Math.min(capacity, Math.max(32, size * 2)));
        }
        ids[index(size)] = id;
        cursors[index(size)] = cursor;
        size++;
        greatest = Math.max(greatest, cursor);
    }

    private void grow(int length) {
        final long[] newIds = new long[length];
        final long[] newCursors = new long[length];
        for (int age = 0; age < size; age++) {
            newIds[age] = id(age);
            newCursors[age] = cursor(age);
        }
        ids = newIds;
        cursors = newCursors;
        first = 0;
    }
}
