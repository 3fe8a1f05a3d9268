package io.lockstep.strategyapi.indicators;

import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.State;
import io.lockstep.strategyapi.Timeframe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Hourly bars from the columns of a table, which run their indicators as the engine does. */
final class TableBars implements Bars, Timeframe {
    /** An indicator's state. */
    static final class ArrayState implements State {
        final double[] values;

        ArrayState(int size) {
            values = new double[size];
        }

        @Override
        public int size() {
            return values.length;
        }

        @Override
        public double get(int index) {
            return values[index];
        }

        @Override
        public void set(int index, double value) {
            values[index] = value;
        }
    }

    final List<ArrayState> states = new ArrayList<>();
    final List<String> names = new ArrayList<>();
    int row = -1;
    private final Map<String, double[]> columns;
    private final List<Runnable> updates = new ArrayList<>();

    TableBars(Map<String, double[]> columns) {
        this.columns = columns;
    }

    /** Closes the next bar; after the last row, the table repeats. */
    void advance() {
        row++;
        for (int i = 0; i < updates.size(); i++) {
            updates.get(i).run();
        }
    }

    double value(String column, int ago) {
        final double[] values = Objects.requireNonNull(columns.get(column));
        return ago > row ? Double.NaN : values[(row - ago) % values.length];
    }

    @Override
    public Instrument instrument() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Timeframe timeframe() {
        return this;
    }

    @Override
    public Duration length() {
        return Duration.ofHours(1);
    }

    @Override
    public int warmup() {
        return 0;
    }

    @Override
    public int size() {
        return row + 1;
    }

    @Override
    public double open(int ago) {
        return close(ago + 1);
    }

    @Override
    public double high(int ago) {
        return value("high", ago);
    }

    @Override
    public double low(int ago) {
        return value("low", ago);
    }

    @Override
    public double close(int ago) {
        return value("close", ago);
    }

    @Override
    public double volume(int ago) {
        return value("volume", ago);
    }

    @Override
    public long closeTimeNs() {
        return (row + 1) * 3_600_000_000_000L;
    }

    @Override
    public void keep(int count) {
        // All rows are kept.
    }

    @Override
    public State indicator(String name, int size, Runnable update, Param... params) {
        names.add(name);
        updates.add(update);
        states.add(new ArrayState(size));
        return states.getLast();
    }
}
