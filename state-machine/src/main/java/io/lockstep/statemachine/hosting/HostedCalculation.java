package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.calculation.CalculationSlot;
import io.lockstep.statemachine.engine.calculation.CalculationStatus;
import io.lockstep.statemachine.engine.calculation.Calculations;
import io.lockstep.strategyapi.Calculation;
import io.lockstep.strategyapi.Instrument;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Implements the API's {@link Calculation} on the engine's. */
final class HostedCalculation implements Calculation {
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

    private final HostedPortfolio portfolio;
    private final Calculations engine;
    private final @Nullable HostedInstrument instrument;
    private final CalculationSlot slot;
    private final long[] inputBits = new long[CalculationSlot.MAX_INPUTS];

    HostedCalculation(
            HostedPortfolio portfolio, Calculations engine, String name, @Nullable HostedInstrument instrument) {
        Calculations.requireName(name);
        this.portfolio = portfolio;
        this.engine = engine;
        this.instrument = instrument;
        slot = engine.declare(
                name, instrument == null ? Shard.NONE : instrument.leg().shard().shardId());
    }

    @Override
    public String name() {
        return slot.name();
    }

    @Override
    public Instrument instrument() {
        if (instrument == null) {
            throw new IllegalStateException(
                    "the calculation " + name() + " belongs to the whole portfolio: declare it on an instrument");
        }
        return instrument;
    }

    @Override
    public boolean request(Duration timeout, double... inputs) {
        portfolio.requireCallback("request");
        if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException(
                    "the timeout of " + name() + " must be from 1 ms to 1 hour, but is " + timeout);
        } else if (inputs.length > inputBits.length) {
            throw new IllegalArgumentException(
                    name() + " can take " + inputBits.length + " inputs, but was given " + inputs.length);
        } else if (slot.isPending()) {
            return false;
        }
        for (int i = 0; i < inputs.length; i++) {
            inputBits[i] = Double.doubleToLongBits(inputs[i]); // one pattern for all NaNs, on every processor
        }
        engine.request(slot, timeout.toNanos(), inputBits, inputs.length);
        return true;
    }

    @Override
    public boolean isPending() {
        return slot.isPending();
    }

    @Override
    public Status status() {
        final CalculationStatus status = slot.status();
        return status == null ? Status.NONE : Status.valueOf(status.name());
    }

    @Override
    public double get() {
        return get(0);
    }

    @Override
    public double get(int index) {
        return index >= 0 && index < size() ? Double.longBitsToDouble(slot.resultBits(index)) : Double.NaN;
    }

    @Override
    public int size() {
        return slot.resultCount();
    }

    /** Records the outcome for {@code why} and the backtest's report. */
    void explain() {
        if (size() > 0) {
            portfolio.explanations().compare(slot.shardId(), name(), get(), Relation.NONE, 0);
        } else if (portfolio.explanations().isTraced()) {
            portfolio.explanations().log(slot.shardId(), "calculation " + name() + " " + status());
        }
    }
}
