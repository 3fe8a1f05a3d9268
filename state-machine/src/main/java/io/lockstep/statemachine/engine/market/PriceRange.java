package io.lockstep.statemachine.engine.market;

import io.lockstep.statemachine.engine.hedge.HedgeValues;

/** The lowest and the highest of some prices. Both are 0 without a price. */
final class PriceRange {
    private long lowTicks;
    private long highTicks;

    void restart(long ticks) {
        lowTicks = ticks;
        highTicks = ticks;
    }

    void add(long ticks) {
        if (ticks > 0) {
            lowTicks = lowTicks == 0 ? ticks : Math.min(lowTicks, ticks);
            highTicks = Math.max(highTicks, ticks);
        }
    }

    long nearestTo(long ticks) {
        return Math.min(Math.max(ticks, lowTicks), highTicks);
    }

    void visit(HedgeValues.Visitor visitor) {
        lowTicks = visitor.visit(lowTicks);
        highTicks = visitor.visit(highTicks);
    }
}
