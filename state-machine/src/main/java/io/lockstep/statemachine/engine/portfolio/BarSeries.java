package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.RejectReason;

/** The bars of one leg in one time frame, in ticks and lots: the bar that is being built, and a gapless ring of closed ones. */
public final class BarSeries {
    public static final int OPEN = 0;
    public static final int HIGH = 1;
    public static final int LOW = 2;
    public static final int CLOSE = 3;
    public static final int VOLUME = 4;
    public static final int FIELDS = 5;

    /** Bars can close between the download of history and its arrival in the log. */
    private static final int MAX_HISTORY_GAP = 2;

    /** The open bar comes first, and has a close of 0 while it is empty. */
    private static final int SIZE = FIELDS;

    private static final int RING = SIZE + 1;

    private final BarPeriod period;
    private final long[] state;

    BarSeries(BarPeriod period, StateBlocks blocks, String key) {
        this.period = period;
        state = blocks.declare(key, RING + FIELDS * period.capacity());
    }

    /** The number of closed bars. */
    public int size() {
        return (int) state[SIZE];
    }

    /** @param ago from 0 to below {@link #size} */
    public long value(int ago, int field) {
        return state[offset(ago) + field];
    }

    private int offset(int ago) {
        return RING + FIELDS * period.place(ago);
    }

    void add(long open, long high, long low, long close, long lots) {
        final boolean isFirst = state[CLOSE] == 0;
        state[OPEN] = isFirst ? open : state[OPEN];
        state[HIGH] = isFirst ? high : Math.max(high, state[HIGH]);
        state[LOW] = isFirst ? low : Math.min(low, state[LOW]);
        state[CLOSE] = close;
        state[VOLUME] += Math.min(lots, Long.MAX_VALUE - state[VOLUME]);
    }

    /** To be called after the period's head has moved on. */
    void close() {
        if (state[CLOSE] != 0) {
            final int to = offset(0);
            for (int field = 0; field < FIELDS; field++) {
                state[to + field] = state[field];
                state[field] = 0;
            }
        } else if (size() > 0) {
            setFlat(0, value(1, CLOSE));
        } else {
            return;
        }
        state[SIZE] = Math.min(period.capacity(), size() + 1);
    }

    private void setFlat(int ago, long priceTicks) {
        final int to = offset(ago);
        for (int field = 0; field < FIELDS; field++) {
            state[to + field] = field == VOLUME ? 0 : priceTicks;
        }
    }

    void clear() {
        for (int i = 0; i < RING; i++) {
            state[i] = 0;
        }
    }

    /** History must adjoin or overlap the bars that are there, so its messages come newest first. It replaces what it overlaps. */
    RejectReason insert(HistoryBars history) {
        final long ageNs = period.openNs() - history.lastOpenNs();
        if (ageNs < 0 || ageNs % period.lengthNs() != 0 || !isValid(history)) {
            return RejectReason.INVALID_VALUE;
        }
        if (ageNs / period.lengthNs() - 1 > size() + MAX_HISTORY_GAP) {
            return RejectReason.OUT_OF_SEQUENCE;
        }
        final int last = history.count() - 1;
        final int newest = (int) (ageNs / period.lengthNs()) - 1;
        for (int ago = size(); ago < Math.min(newest, period.capacity()); ago++) {
            setFlat(ago, history.value(last, CLOSE));
        }
        final int end = Math.min(newest + history.count(), period.capacity());
        for (int ago = Math.max(0, newest); ago < end; ago++) {
            for (int field = 0; field < FIELDS; field++) {
                state[offset(ago) + field] = history.value(last - (ago - newest), field);
            }
        }
        if (newest < 0) {
            mergeIntoOpenBar(history, last);
        }
        state[SIZE] = Math.max(size(), end);
        return RejectReason.NONE;
    }

    /** The live part of the bar has the later close, and may have counted some of the same trades. */
    private void mergeIntoOpenBar(HistoryBars history, int index) {
        final long close = state[CLOSE] == 0 ? history.value(index, CLOSE) : state[CLOSE];
        final long missingLots = Math.max(0, history.value(index, VOLUME) - state[VOLUME]);
        add(0, history.value(index, HIGH), history.value(index, LOW), close, missingLots);
        state[OPEN] = history.value(index, OPEN);
    }

    private static boolean isValid(HistoryBars history) {
        for (int i = 0; i < history.count(); i++) {
            final long open = history.value(i, OPEN);
            final long close = history.value(i, CLOSE);
            final long low = history.value(i, LOW);
            if (low <= 0
                    || low > Math.min(open, close)
                    || history.value(i, HIGH) < Math.max(open, close)
                    || history.value(i, VOLUME) < 0) {
                return false;
            }
        }
        return history.count() > 0;
    }

    /** Copies the bars of the previous version, whose ring may have another capacity. */
    void inherit(BarSeries previous) {
        System.arraycopy(previous.state, 0, state, 0, FIELDS);
        state[SIZE] = Math.min(previous.size(), period.capacity());
        for (int ago = 0; ago < size(); ago++) {
            System.arraycopy(previous.state, previous.offset(ago), state, offset(ago), FIELDS);
        }
    }
}
