package io.lockstep.statemachine.engine.strategy;

/** Whole numbers of 128 bits, in two parts, as sums of squares need. */
final class Wide {
    private Wide() {}

    /**
     * What the lower part carries over to the higher one: of a sum and one of its terms, or of a number and what is about to
     * be taken from it.
     */
    static long carry(long low, long term) {
        return Long.compareUnsigned(low, term) < 0 ? 1 : 0;
    }

    /**
     * {@code (high, low) / divisor}, rounded down, of numbers that are not negative.
     *
     * @throws ArithmeticException where the result does not fit into a long
     */
    static long divide(long high, long low, long divisor) {
        if (high == 0) {
            return fitting(Long.divideUnsigned(low, divisor));
        }
        if (high < 0 || high >= divisor) {
            throw new ArithmeticException("the sums of a window overflow: scale its values down");
        }
        // Two digits of 32 bits, one after the other; the divisor is moved up so that each is guessed at most 2 too
        // high.
        final int shift = Long.numberOfLeadingZeros(divisor);
        final long by = divisor << shift;
        final long top = shift == 0 ? high : high << shift | low >>> (Long.SIZE - shift);
        final long rest = low << shift;
        final long first = digit(top, rest >>> 32, by);
        final long left = (top << 32 | rest >>> 32) - first * by;
        return fitting(first << 32 | digit(left, rest & 0xFFFF_FFFFL, by));
    }

    private static long digit(long high, long next, long by) {
        final long byHigh = by >>> 32;
        final long byLow = by & 0xFFFF_FFFFL;
        long digit = Long.divideUnsigned(high, byHigh);
        long rest = high - digit * byHigh;
        while (digit >>> 32 != 0 || Long.compareUnsigned(digit * byLow, rest << 32 | next) > 0) {
            digit--;
            rest += byHigh;
            if (rest >>> 32 != 0) {
                break;
            }
        }
        return digit;
    }

    private static long fitting(long quotient) {
        if (quotient < 0) {
            throw new ArithmeticException("the sums of a window overflow: scale its values down");
        }
        return quotient;
    }

    /** Rounded down. */
    static long squareRoot(long square) {
        if (square < 2) {
            return square;
        }
        long root = 1L << ((Long.SIZE - Long.numberOfLeadingZeros(square - 1) + 1) / 2); // not less than it is
        long better = (root + square / root) / 2;
        while (better < root) {
            root = better;
            better = (root + square / root) / 2;
        }
        return root;
    }
}
