package io.lockstep.statemachine.engine;

/**
 * What was applied already, by the venue's numbers, to recognise what is told twice: the latest ids in the order they
 * came, and the greatest of those before, which are not known any more.
 */
public final class SeenIds {
    /**
     * So many of the latest are read again by a gateway that takes over. Its predecessor may have missed a trade, told a later
     * one, and died before it found out; a gateway that lives finds out within some seconds.
     */
    private static final int READ_AGAIN = 256;

    private long[] ring = new long[0];
    private int next;
    private int size;
    private long forgotten;

    /** Of all that ever came. Venues count upwards, so nearly every new one is above it. */
    private long greatest = Long.MIN_VALUE;

    /** What is told twice mostly came a moment ago, so the latest are looked at first. */
    public boolean contains(long id) {
        if (id > greatest) {
            return false;
        }
        for (int i = next - 1; i >= 0; i--) {
            if (ring[i] == id) {
                return true;
            }
        }
        for (int i = size - 1; i >= next; i--) {
            if (ring[i] == id) {
                return true;
            }
        }
        return false;
    }

    public void add(long id, int capacity) {
        if (size == ring.length && ring.length < capacity) {
            grow(capacity);
        }
        if (size == ring.length) {
            forgotten = Math.max(forgotten, ring[next]);
        } else {
            size++;
        }
        ring[next] = id;
        next = next + 1 == ring.length ? 0 : next + 1;
        greatest = Math.max(greatest, id);
    }

    /** Whether a greater id came before. */
    public boolean isLate(long id) {
        return id < Math.max(greatest, forgotten);
    }

    /** The greatest that is not known any more; 0 where all are. */
    public long forgotten() {
        return forgotten;
    }

    /** Behind this one a gateway reads again when it takes over: what it finds is new, or is still known here. */
    public long pickUp() {
        long greatest = forgotten;
        for (int age = 0; age < size - READ_AGAIN; age++) {
            greatest = Math.max(greatest, id(age));
        }
        return greatest;
    }

    public int size() {
        return size;
    }

    /** @param age 0 is the oldest */
    public long id(int age) {
        return ring[(next - size + age + ring.length) % ring.length];
    }

    public void restoreForgotten(long id) {
        forgotten = id;
    }

    /** To be called when full: so the oldest is at {@code next}. */
    private void grow(int capacity) {
        final long[] old = ring;
        ring = new long[Math.min(capacity, Math.max(32, old.length * 2))];
        for (int i = 0; i < old.length; i++) {
            ring[i] = old[(next + i) % old.length];
        }
        next = old.length;
    }
}
