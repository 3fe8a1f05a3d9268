package io.lockstep.statemachine.engine.calculation;

/** Converts between integers and the workers' IEEE 754 format, without floating-point arithmetic. */
public final class DoubleBits {
    private static final int FRACTION_BITS = 52;
    private static final long IMPLICIT_BIT = 1L << FRACTION_BITS;
    private static final int BIAS = 1023;

    private DoubleBits() {}

    /** Exact up to 2^53, and beyond that rounded toward zero. */
    public static long of(long value) {
        if (value == 0) {
            return 0;
        }
        final long magnitude = value < 0 ? -value : value;
        final int zeros = Long.numberOfLeadingZeros(magnitude);
        final long fraction = (magnitude << zeros << 1) >>> (Long.SIZE - FRACTION_BITS);
        return (value & Long.MIN_VALUE) | ((BIAS + Long.SIZE - 1L - zeros) << FRACTION_BITS) | fraction;
    }

    /** As {@code Math.round} of a finite number. */
    public static long round(long bits) {
        final long exponent = ((bits & Long.MAX_VALUE) >>> FRACTION_BITS) - BIAS;
        final long significand = (bits < 0 ? -1 : 1) * (IMPLICIT_BIT | (bits & (IMPLICIT_BIT - 1)));
        if (exponent >= Long.SIZE - 1) {
            return bits < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
        } else if (exponent >= FRACTION_BITS) {
            return significand << (exponent - FRACTION_BITS);
        }
        return exponent < -1 ? 0 : ((significand >> (FRACTION_BITS - 1 - exponent)) + 1) >> 1;
    }
}
