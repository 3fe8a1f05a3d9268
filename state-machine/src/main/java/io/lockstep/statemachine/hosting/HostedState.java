package io.lockstep.statemachine.hosting;

import io.lockstep.strategyapi.State;
import io.lockstep.strategyapi.Variable;
import java.util.Objects;

/** Doubles in a block of the engine's state. All NaNs are stored alike, because their bits differ between processors. */
final class HostedState implements State, Variable {
    private final long[] block;
    private final int offset;

    HostedState(long[] block, int offset) {
        this.block = block;
        this.offset = offset;
    }

    @Override
    public int size() {
        return block.length - offset;
    }

    @Override
    public double get(int index) {
        return Double.longBitsToDouble(block[offset + Objects.checkIndex(index, size())]);
    }

    @Override
    public void set(int index, double value) {
        block[offset + Objects.checkIndex(index, size())] = Double.doubleToLongBits(value);
    }

    @Override
    public double get() {
        return get(0);
    }

    @Override
    public void set(double value) {
        set(0, value);
    }
}
