package io.lockstep.statemachine.engine.market;

/** The venue's own step and minimum for a market order, in 10^-8 of the asset, if that step is no whole number of lots. */
public final class FinerStep {
    private long stepUnits;
    private long minimumUnits;

    /** A step of 0 removes it. */
    public void set(long newStepUnits, long newMinimumUnits) {
        stepUnits = newStepUnits;
        minimumUnits = newMinimumUnits;
    }

    public boolean exists() {
        return stepUnits > 0;
    }

    public long stepUnits() {
        return stepUnits;
    }

    public long minimumUnits() {
        return minimumUnits;
    }

    /** Rounds a quantity down to the step; 0 if the result is below the minimum. */
    public long tradableUnits(long units) {
        final long rounded = exists() ? units - units % stepUnits : 0;
        return rounded < minimumUnits ? 0 : rounded;
    }
}
