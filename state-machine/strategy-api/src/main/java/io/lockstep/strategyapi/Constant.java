package io.lockstep.strategyapi;

record Constant(double get) implements Param {
    @Override
    public double min() {
        return get;
    }

    @Override
    public double max() {
        return get;
    }
}
