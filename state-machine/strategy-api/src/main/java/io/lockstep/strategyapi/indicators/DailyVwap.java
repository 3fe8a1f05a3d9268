package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;

/** The {@link Vwap} of the bars since midnight UTC. */
public final class DailyVwap extends Indicator {

    private static final long DAY_NS = 86_400_000_000_000L;

    /**
     * Declares it.
     *
     * @param bars the bars that update it
     */
    public DailyVwap(Bars bars) {
        super(
                bars,
                "daily vwap",
                1,
                3,
                (int) (DAY_NS / bars.timeframe().length().toNanos()) + 1);
    }

    @Override
    void update() {
        final long day = Math.floorDiv(bars.closeTimeNs() - 1, DAY_NS);
        final boolean isSameDay = state.get(data) == (double) day;
        final double amount = bars.volume(0) * (bars.high(0) + bars.low(0) + bars.close()) / 3;
        state.set(data, (double) day);
        state.set(data + 1, (isSameDay ? state.get(data + 1) : 0) + amount);
        state.set(data + 2, (isSameDay ? state.get(data + 2) : 0) + bars.volume(0));
        main.set(state.get(data + 1) / state.get(data + 2));
    }
}
