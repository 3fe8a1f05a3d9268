package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;

/** Wilder's average directional index, from 0 to 100, with the directional indicators. */
public final class Adx extends Indicator {
    // Indexes in the state, after the two values of the true range.
    private static final int HIGH = 2;
    private static final int LOW = 3;
    private static final int COUNT = 4;
    private static final int RANGES = 5;
    private static final int UPS = 6;
    private static final int DOWNS = 7;
    private static final int AVERAGE = 8;

    private final Param length;
    private final Smoothing average;
    private final Output plusDi;
    private final Output minusDi;

    /**
     * Declares it with constant settings.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Adx(Bars bars, int length) {
        this(bars, Param.of(length));
    }

    /**
     * Declares it with settings that can be changed while the strategy runs.
     *
     * @param bars the bars that update it
     * @param length the number of bars
     */
    public Adx(Bars bars, Param length) {
        super(bars, "adx", 3, AVERAGE + Smoothing.SIZE, 2 * max(length, 2), length);
        this.length = length;
        average = new Smoothing(state, data + AVERAGE);
        this.plusDi = output(1);
        this.minusDi = output(2);
    }

    /** {@return +DI, the strength of upward moves} */
    public Line plusDi() {
        return plusDi;
    }

    /** {@return -DI, the strength of downward moves} */
    public Line minusDi() {
        return minusDi;
    }

    @Override
    void update() {
        final double range = trueRange(data);
        final double up = bars.high(0) - state.get(data + HIGH);
        final double down = state.get(data + LOW) - bars.low(0);
        state.set(data + HIGH, bars.high(0));
        state.set(data + LOW, bars.low(0));
        if (Double.isNaN(range)) {
            return;
        }
        final int n = length.getInt();
        state.set(data + COUNT, Math.min(n, state.get(data + COUNT) + 1));
        final boolean isSeeded = state.get(data + COUNT) >= n;
        final double decay = isSeeded ? 1.0 / n : 0;
        final double ranges = accumulate(RANGES, range, decay);
        final double ups = accumulate(UPS, up > down && up > 0 ? up : 0, decay);
        final double downs = accumulate(DOWNS, down > up && down > 0 ? down : 0, decay);
        if (isSeeded) {
            plusDi.set(ranges == 0 ? 0 : 100 * ups / ranges);
            minusDi.set(ranges == 0 ? 0 : 100 * downs / ranges);
            main.set(average.wilder(ups + downs == 0 ? 0 : 100 * Math.abs(ups - downs) / (ups + downs), n));
        }
    }

    private double accumulate(int index, double value, double decay) {
        final double sum = state.get(data + index);
        state.set(data + index, sum - sum * decay + value);
        return state.get(data + index);
    }
}
