package io.lockstep.statemachine.engine.order;

/** Orders and attempts count whole lots. Each carries the fractions of its fills until they add up to one. */
public final class FillFractions {
    private FillFractions() {}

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
