package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.State;

/** The base class of the included indicators. Declare your own with {@link Bars#indicator}. */
public abstract class Indicator implements Line {
    private static final int MAX_LENGTH = 100_000;

    /** A line takes three values of the state: how often it was set (up to 2), its value, and its previous value. */
    private static final int LINE_SIZE = 3;

    /** One output of an indicator. */
    record Output(State state, int at) implements Line {
        @Override
        public double get() {
            return state.get(at) >= 1 ? state.get(at + 1) : Double.NaN;
        }

        @Override
        public double previous() {
            return state.get(at) >= 2 ? state.get(at + 2) : Double.NaN;
        }

        /** Stores one bit pattern for NaN, because processors produce different ones. */
        void set(double value) {
            final double count = state.get(at);
            if (count < 2) {
                state.set(at, count + 1);
            }
            state.set(at + 2, state.get(at + 1));
            state.set(at + 1, Double.isNaN(value) ? Double.NaN : value);
        }
    }

    final Bars bars;
    final State state;
    /** The index of the first value in the state that is not part of a line. */
    final int data;

    final Output main;

    /**
     * @param lines the number of outputs
     * @param size the number of further values in the state
     * @param lookback the most bars that the first value can need
     */
    Indicator(Bars bars, String name, int lines, int size, int lookback, Param... params) {
        this.bars = bars;
        bars.keep(Math.min(lookback, MAX_LENGTH));
        data = lines * LINE_SIZE;
        state = bars.indicator(withConstants(name, params), data + size, this::update, params);
        main = new Output(state, 0);
    }

    /** A jar version with another constant must not inherit the state. */
    private static String withConstants(String name, Param... params) {
        final StringBuilder text = new StringBuilder(name);
        for (final Param param : params) {
            text.append(' ').append(param.min() == param.max() ? Double.toString(param.min()) : "param");
        }
        return text.toString();
    }

    /** The largest value of a length, after checking its range. */
    static int max(Param length, int least) {
        if (!(length.min() >= least && length.max() <= MAX_LENGTH)) {
            throw new IllegalArgumentException("the length of this indicator must be from " + least + " to "
                    + MAX_LENGTH + ", but can be " + (long) (length.min() < least ? length.min() : length.max()));
        }
        return (int) length.max();
    }

    final Output output(int line) {
        return new Output(state, line * LINE_SIZE);
    }

    /** Adds the latest bar. */
    abstract void update();

    /** The true range of the latest bar; NaN for the first. The previous close is kept in the state at {@code at} and the next index. */
    final double trueRange(int at) {
        final double before = state.get(at) == 0 ? Double.NaN : state.get(at + 1);
        state.set(at, 1);
        state.set(at + 1, bars.close());
        return Math.max(bars.high(0), before) - Math.min(bars.low(0), before);
    }

    @Override
    public final double get() {
        return main.get();
    }

    @Override
    public final double previous() {
        return main.previous();
    }
}
