package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.Money;

/** Converts between an instrument's ticks and lots and natural units. */
final class Scale {
    private static final double UNITS = 1e8;

    /** Far enough from the end of a long for sums and doubled prices. */
    private static final double MAX_COUNT = 1e18;

    /** Binary fractions miss decimal ones: 0.29 is 28.999999999999996 hundredths, and must not be rounded down to 28. */
    private static final double TOLERANCE = 1e-13;

    /** A price is ticks x multiplier / divisor. One of them is 1, and both are exact. */
    private final double multiplier;

    private final double divisor;
    private final double unitsPerLot;

    Scale(int priceExponent, long unitsPerLot) {
        double power = 1;
        for (int i = 0; i < Math.abs(priceExponent); i++) {
            power *= 10;
        }
        multiplier = priceExponent > 0 ? power : 1;
        divisor = priceExponent < 0 ? power : 1;
        this.unitsPerLot = (double) unitsPerLot;
    }

    /** NaN for an amount that is not known. */
    static double money(long units) {
        return units == Money.OVERFLOW ? Double.NaN : units / UNITS;
    }

    double price(long ticks) {
        return ticks * multiplier / divisor;
    }

    double quantity(long lots) {
        return lots * unitsPerLot / UNITS;
    }

    double maxPrice() {
        return MAX_COUNT * multiplier / divisor;
    }

    double maxQuantity() {
        return 9 * MAX_COUNT / UNITS;
    }

    /** Rounded toward zero. */
    long lots(double quantity) {
        return (long) snapped(quantity * UNITS / unitsPerLot);
    }

    long nearestTicks(double price) {
        return Math.round(price * divisor / multiplier);
    }

    long ticksBelow(double price) {
        return (long) snapped(price * divisor / multiplier);
    }

    long ticksAbove(double price) {
        return (long) Math.ceil(snapped(price * divisor / multiplier));
    }

    private static double snapped(double count) {
        final double nearest = Math.rint(count);
        return Math.abs(count - nearest) <= TOLERANCE * Math.abs(count) ? nearest : count;
    }
}
