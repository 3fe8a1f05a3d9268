package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.order.Side;

/**
 * The range of the other leg's prices at which a leg has sent immediate orders, since it last had no unresolved one.
 * An unresolved order is valued at the worst of them, and its fill then shows which one applies.
 */
final class SentPrices {
    private long lowTicks;
    private long highTicks;

    boolean isEmpty() {
        return lowTicks == 0;
    }

    void add(long ticks) {
        if (ticks > 0) {
            lowTicks = isEmpty() ? ticks : Math.min(lowTicks, ticks);
            highTicks = Math.max(highTicks, ticks);
        }
    }

    void clear() {
        lowTicks = 0;
        highTicks = 0;
    }

    long worstTicks(Side side) {
        return side == Side.BUY ? highTicks : lowTicks;
    }

    /** A fill's price in the other leg's ticks, limited to the range extended to {@code alsoTicks}. */
    long fillTicks(HedgeLeg leg, HedgeLeg partner, Side side, long priceTicks, long alsoTicks) {
        final long ticks = leg.ticksAtBasis() <= 0
                ? worstTicks(side)
                : Money.multiplyDivide(priceTicks, partner.ticksAtBasis(), leg.ticksAtBasis());
        return Math.clamp(ticks, Math.min(lowTicks, alsoTicks), Math.max(highTicks, alsoTicks));
    }

    void visit(HedgeValues.Visitor visitor) {
        lowTicks = visitor.visit(lowTicks);
        highTicks = visitor.visit(highTicks);
    }
}
