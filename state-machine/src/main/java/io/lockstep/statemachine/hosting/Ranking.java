package io.lockstep.statemachine.hosting;

import io.lockstep.strategyapi.Instrument;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** The warm instruments, sorted by a score without allocating. */
final class Ranking extends AbstractList<Instrument> {
    private final HostedInstrument[] all;
    private final Instrument[] ranked;
    private final double[] scores;
    private int size;

    Ranking(HostedInstrument[] all) {
        this.all = all;
        ranked = new Instrument[all.length];
        scores = new double[all.length];
    }

    List<Instrument> by(ToDoubleFunction<Instrument> score) {
        size = 0;
        for (HostedInstrument instrument : all) {
            final double value = instrument.isWarm() ? score.applyAsDouble(instrument) : Double.NaN;
            if (!Double.isNaN(value)) {
                int at = size++;
                while (at > 0 && scores[at - 1] < value) {
                    scores[at] = scores[at - 1];
                    ranked[at] = ranked[at - 1];
                    at--;
                }
                scores[at] = value;
                ranked[at] = instrument;
            }
        }
        return this;
    }

    @Override
    public Instrument get(int index) {
        return ranked[Objects.checkIndex(index, size)];
    }

    @Override
    public int size() {
        return size;
    }
}
