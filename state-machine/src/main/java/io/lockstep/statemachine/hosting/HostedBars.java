package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.portfolio.BarSeries;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.State;
import io.lockstep.strategyapi.Timeframe;
import org.jspecify.annotations.Nullable;

/** Shows one of the engine's bar series in natural units. */
final class HostedBars implements Bars {
    private final HostedPortfolio portfolio;
    private final HostedInstrument instrument;
    private final HostedTimeframe timeframe;
    private final Scale scale;

    /** Null during the strategy's constructor. */
    private @Nullable BarSeries series;

    HostedBars(HostedPortfolio portfolio, HostedInstrument instrument, HostedTimeframe timeframe) {
        this.portfolio = portfolio;
        this.instrument = instrument;
        this.timeframe = timeframe;
        scale = instrument.scale();
    }

    void bind() {
        series = timeframe.period().series(instrument.leg());
    }

    @Override
    public Instrument instrument() {
        return instrument;
    }

    @Override
    public Timeframe timeframe() {
        return timeframe;
    }

    @Override
    public int size() {
        return series == null ? 0 : Math.max(0, series.size() - timeframe.hiddenBars());
    }

    @Override
    public double open(int ago) {
        return value(ago, BarSeries.OPEN);
    }

    @Override
    public double high(int ago) {
        return value(ago, BarSeries.HIGH);
    }

    @Override
    public double low(int ago) {
        return value(ago, BarSeries.LOW);
    }

    @Override
    public double close(int ago) {
        return value(ago, BarSeries.CLOSE);
    }

    @Override
    public double volume(int ago) {
        return value(ago, BarSeries.VOLUME);
    }

    private double value(int ago, int field) {
        if (series == null || ago < 0 || ago >= size()) {
            return Double.NaN;
        }
        final long value = series.value(ago + timeframe.hiddenBars(), field);
        return field == BarSeries.VOLUME ? scale.quantity(value) : scale.price(value);
    }

    @Override
    public long closeTimeNs() {
        final BarPeriod period = timeframe.period();
        return series == null ? 0 : period.openNs() - timeframe.hiddenBars() * period.lengthNs();
    }

    @Override
    public void keep(int count) {
        portfolio.requireDeclaring("keep");
        if (count > HostedPortfolio.MAX_BARS) {
            throw new IllegalArgumentException("at most " + HostedPortfolio.MAX_BARS + " bars can be kept, but " + count
                    + " are needed: shorten the indicator, or lower the maximum of its parameter");
        }
        timeframe.period().keep(count);
    }

    @Override
    public State indicator(String name, int size, Runnable update, Param... params) {
        portfolio.requireDeclaring("indicator");
        if (size < 1) {
            throw new IllegalArgumentException(
                    "the size of the indicator " + name + " must be positive, but is " + size);
        }
        final StringBuilder key = new StringBuilder("the indicator " + name);
        for (Param param : params) {
            key.append(' ')
                    .append(
                            param instanceof HostedParams.HostedParam named
                                    ? named.parameter().name()
                                    : Relation.text(param.get()));
        }
        key.append(" of ").append(instrument.name()).append(" at ").append(timeframe);
        final long[] block = portfolio.declareNumbered(key.toString(), Math.addExact(size, Indicators.HEADER));
        timeframe.indicators().add(this, block, update, params.clone());
        return new HostedState(block, Indicators.HEADER);
    }
}
