package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.strategy.Bars;

/** One time frame of a portfolio. The bars of all legs close together, so their rings share one head. */
public final class BarPeriod {
    private static final long DAY_NS = 86_400_000_000_000L;

    /** The Unix epoch was a Thursday, and weekly bars open on Monday. */
    private static final long FIRST_MONDAY_NS = 4 * DAY_NS;

    private static final int OPEN_NS = 0;
    private static final int HEAD = 1;
    private static final int REVISION = 2;
    private static final int FIELDS = 3;

    private final long lengthNs;
    private final int warmup;
    private final long[] state;
    private int capacity;
    private BarSeries[] series = new BarSeries[0];

    BarPeriod(StateBlocks blocks, long lengthNs, int warmup, long nowNs) {
        this.lengthNs = lengthNs;
        this.warmup = warmup;
        capacity = Math.max(2, warmup);
        state = blocks.declare("the time frame of " + lengthNs / 1_000_000_000 + " s", FIELDS);
        state[OPEN_NS] = openOf(nowNs);
    }

    private long openOf(long timeNs) {
        final long offsetNs = lengthNs % (7 * DAY_NS) == 0 ? FIRST_MONDAY_NS : 0;
        return timeNs - Math.floorMod(timeNs - offsetNs, lengthNs);
    }

    /** Raises the number of bars that are kept. Allowed only before {@link #allocate}. */
    public void keep(int bars) {
        capacity = Math.max(capacity, bars);
    }

    void allocate(StateBlocks blocks, PortfolioLeg[] legs) {
        series = new BarSeries[legs.length];
        for (int i = 0; i < legs.length; i++) {
            final String key = "the bars of " + lengthNs / 1_000_000_000 + " s on shard "
                    + legs[i].shard().shardId();
            series[i] = new BarSeries(this, blocks, key);
        }
    }

    /** Moves the head of inherited state into this version's capacity. */
    void fitHead() {
        state[HEAD] %= capacity;
    }

    /** Closes the open bars. After a jump of the log's time by more than {@link Bars#MOST_SILENT} bars, discards all bars instead. */
    void close(long nowNs) {
        if ((nowNs - dueNs()) / lengthNs > Bars.MOST_SILENT) {
            state[OPEN_NS] = openOf(nowNs);
            revise();
            for (BarSeries each : series) {
                each.clear();
            }
            return;
        }
        state[OPEN_NS] += lengthNs;
        state[HEAD] = state[HEAD] + 1 == capacity ? 0 : state[HEAD] + 1;
        for (BarSeries each : series) {
            each.close();
        }
    }

    /** The place in each ring of a closed bar. */
    int place(int ago) {
        final int place = (int) state[HEAD] - ago;
        return place < 0 ? place + capacity : place;
    }

    void revise() {
        state[REVISION]++;
    }

    /** Changes whenever the bars change without the strategy being called, so that its indicators must be recalculated. */
    public long revision() {
        return state[REVISION];
    }

    /** The opening time of the bar that is being built, which is the closing time of the latest closed bar. */
    public long openNs() {
        return state[OPEN_NS];
    }

    long dueNs() {
        return state[OPEN_NS] + lengthNs;
    }

    public long lengthNs() {
        return lengthNs;
    }

    public int warmup() {
        return warmup;
    }

    public int capacity() {
        return capacity;
    }

    public BarSeries series(PortfolioLeg leg) {
        return series[leg.index()];
    }
}
