package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;

/** Orders and attempts count whole lots. Each carries the fractions of its fills until they add up to one. */
public final class FillFractions {
    private static final long WHOLE_LOT = 1_000_000_000_000L;

    private FillFractions() {}

    /** Converts 10^-12 of a lot to 10^-8 of the asset, or returns {@link Money#OVERFLOW}. */
    public static long toUnits(Instrument instrument, long lotFraction) {
        return Money.multiplyDivide(lotFraction, instrument.unitsPerLot(), WHOLE_LOT);
    }

    /** Sizes a sweep's next attempt, and returns its lots. What the quantity lacks to whole lots counts as filled already. */
    public static long sizeSweep(SyntheticOrder sweep, long units) {
        final long unitsPerLot = sweep.shard().instrument().unitsPerLot();
        sweep.fractionUnits = Math.floorMod(-units, unitsPerLot);
        sweep.terms.quantityLots = sweep.filledLots + Math.ceilDiv(units, unitsPerLot);
        return sweep.leavesLots();
    }

    /** The part of its last lot that a sweep's attempt requests, in 10^-12; 0 if an attempt is for whole lots. */
    public static long requestedFraction(SyntheticOrder order) {
        if (!order.purpose().isSweep() || order.attempt.fractionUnits == 0) {
            return 0;
        }
        final long unitsPerLot = order.shard().instrument().unitsPerLot();
        return Money.multiplyDivide(unitsPerLot - order.attempt.fractionUnits, WHOLE_LOT, unitsPerLot);
    }

    /** Returns 1 if the fraction completes a lot, and otherwise 0. */
    static long addToOrder(SyntheticOrder order, long units) {
        final long sum = order.fractionUnits + units;
        order.fractionUnits = sum % order.shard().instrument().unitsPerLot();
        return order.fractionUnits == sum ? 0 : 1;
    }

    /** The same for the latest attempt, which must end exactly when the venue has filled it. */
    static long addToAttempt(SyntheticOrder order, long units) {
        final long sum = order.attempt.fractionUnits + units;
        order.attempt.fractionUnits = sum % order.shard().instrument().unitsPerLot();
        return order.attempt.fractionUnits == sum ? 0 : 1;
    }

    public static long orderUnits(SyntheticOrder order) {
        return order.fractionUnits;
    }

    public static long attemptUnits(SyntheticOrder order) {
        return order.attempt.fractionUnits;
    }

    public static void restore(SyntheticOrder order, long orderUnits, long attemptUnits) {
        order.fractionUnits = orderUnits;
        order.attempt.fractionUnits = attemptUnits;
    }
}
