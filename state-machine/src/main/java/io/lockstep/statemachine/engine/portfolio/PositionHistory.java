package io.lockstep.statemachine.engine.portfolio;

/**
 * An owner's position by the venue's time, as far back as a funding payment can be reported. The latest 64 changes are exact. Of older ones,
 * only the position at each whole hour is kept, because exchanges pay funding at whole hours.
 */
public final class PositionHistory {
    static final long HOUR_NS = 3_600_000_000_000L;

    private static final int CAPACITY = 128;
    private static final int EXACT = CAPACITY / 2;
    private static final int AFTER_THINNING = CAPACITY * 3 / 4;

    // In order of time. They are allocated at the first change, because spot positions need none.
    private long[] timesNs = {};
    private long[] units = {};
    private int size;

    public int size() {
        return size;
    }

    public long timeNs(int index) {
        return timesNs[index];
    }

    /** The position from {@link #timeNs} on. See {@link #begin} for a negative time. */
    public long units(int index) {
        return units[index];
    }

    long latestUnits() {
        return unitsBefore(size);
    }

    long unitsAt(long timeNs) {
        return unitsBefore(firstAfter(timeNs));
    }

    /**
     * Begins with a position whose past is unknown. Its time is stored negated, so that it also stands in for all
     * earlier times, and a fill that is reported late sorts after it.
     */
    void begin(long timeNs, long currentUnits) {
        record(-timeNs, currentUnits);
    }

    /** Whether the position at a time is only a stand-in, because the history begins later. */
    boolean isAssumedAt(long timeNs) {
        return size > 0 && timeNs < -timesNs[0];
    }

    /** Whether a position was opened or reversed after a time. */
    boolean hasOpenedAfter(long timeNs) {
        for (int i = firstAfter(timeNs); i < size; i++) {
            if (units[i] != 0 && Long.signum(units[i]) != Long.signum(unitsBefore(i))) {
                return true;
            }
        }
        return false;
    }

    /** Records the change that has led to the current position. A change that is reported late also changes the positions after its time. */
    void record(long timeNs, long currentUnits) {
        final long changeUnits = currentUnits - latestUnits();
        if (changeUnits == 0) {
            return;
        }
        if (size == CAPACITY) {
            thin();
        }
        final int at = firstAfter(timeNs);
        append(timeNs, currentUnits);
        for (int i = size - 1; i >= at; i--) {
            timesNs[i] = i == at ? timeNs : timesNs[i - 1];
            units[i] = unitsBefore(i) + changeUnits;
        }
    }

    /** Public for snapshots. */
    public void append(long timeNs, long heldUnits) {
        if (size == 0) {
            timesNs = new long[CAPACITY];
            units = new long[CAPACITY];
        }
        timesNs[size] = timeNs;
        units[size++] = heldUnits;
    }

    /** If the hours still take too much room, the oldest are dropped, and the oldest remaining position stands for them. */
    private void thin() {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (i >= size - EXACT - 1 || Math.ceilDiv(timesNs[i], HOUR_NS) != Math.ceilDiv(timesNs[i + 1], HOUR_NS)) {
                timesNs[kept] = timesNs[i];
                units[kept++] = units[i];
            }
        }
        size = Math.min(kept, AFTER_THINNING);
        if (kept > size) {
            System.arraycopy(timesNs, kept - size, timesNs, 0, size);
            System.arraycopy(units, kept - size, units, 0, size);
            timesNs[0] = -timesNs[0]; // as in begin
        }
    }

    private int firstAfter(long timeNs) {
        int index = size;
        while (index > 0 && timesNs[index - 1] > timeNs) {
            index--;
        }
        return index;
    }

    private long unitsBefore(int index) {
        return index == 0 ? 0 : units[index - 1];
    }
}
