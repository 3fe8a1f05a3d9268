package io.lockstep.statemachine.engine;

/** Integer arithmetic on amounts, with 128-bit products. An overflow is reported and never wraps. */
public final class Money {
    /** The result of a calculation that overflows. No amount has this value. */
    public static final long OVERFLOW = Long.MIN_VALUE;

    /** One million: the divisor of a rate in ppm. */
    public static final long PPM = 1_000_000;

    private static final long DIGIT = (1L << Integer.SIZE) - 1;

    private Money() {}

    /** {@code a * b}, or {@link #OVERFLOW}. */
    public static long multiply(long a, long b) {
        final long high = Math.multiplyHigh(a, b);
        final long low = a * b;
        return high == (low >> 63) ? low : OVERFLOW;
    }

    /** {@code a + b}, or {@link #OVERFLOW}. */
    public static long add(long a, long b) {
        final long sum = a + b;
        return ((a ^ sum) & (b ^ sum)) < 0 ? OVERFLOW : sum;
    }

    /** Like {@link #add}, for operands that may be {@link #OVERFLOW} themselves. */
    public static long sum(long a, long b) {
        return a == OVERFLOW || b == OVERFLOW ? OVERFLOW : add(a, b);
    }

    /**
     * {@code a * b / divisor}, rounded toward zero, exact in between, or {@link #OVERFLOW}.
     *
     * @param divisor greater than zero
     */
    public static long multiplyDivide(long a, long b, long divisor) {
        final long magnitude = divideUnsigned(Math.abs(a), Math.abs(b), divisor);
        return (a < 0) == (b < 0) || magnitude == OVERFLOW ? magnitude : -magnitude;
    }

    private static long divideUnsigned(long a, long b, long divisor) {
        final long high = Math.multiplyHigh(a, b);
        final long low = a * b;
        if (high == 0 && low >= 0) {
            return low < divisor ? 0 : divide(low, divisor);
        }
        if (high < 0 || high >= divisor) {
            return OVERFLOW;
        }
        final long quotient = divideWide(high, low, divisor);
        return quotient < 0 ? OVERFLOW : quotient;
    }

    /** Most divisors are powers of ten, and the compiler replaces a division by a constant with a much faster multiplication. */
    public static long divide(long value, long divisor) {

        return switch (Long.numberOfTrailingZeros(divisor)) {
            case 0 -> divisor == 1 ? value : value / divisor;
            case 1 -> divisor == 10 ? value / 10 : value / divisor;
            case 2 -> divisor == 100 ? value / 100 : value / divisor;
            case 3 -> divisor == 1_000 ? value / 1_000 : value / divisor;
            case 4 -> divisor == 10_000 ? value / 10_000 : value / divisor;
            case 5 -> divisor == 100_000 ? value / 100_000 : value / divisor;
            case 6 -> divisor == 1_000_000 ? value / 1_000_000 : value / divisor;
            case 7 -> divisor == 10_000_000 ? value / 10_000_000 : value / divisor;
            case 8 -> divisor == 100_000_000 ? value / 100_000_000 : value / divisor;
            default -> value / divisor;
        };
    }

    /** 128 bits by 64, as on paper, in two digits of 32 bits; the divisor is moved up so that its first digit is large. */
    private static long divideWide(long high, long low, long divisor) {
        final int shift = Long.numberOfLeadingZeros(divisor);
        final long by = divisor << shift;
        final long top = high << shift | low >>> (Long.SIZE - shift);
        final long rest = low << shift;
        final long first = digit(top, rest >>> Integer.SIZE, by);
        final long left = (top << Integer.SIZE | rest >>> Integer.SIZE) - first * by;
        return first << Integer.SIZE | digit(left, rest & DIGIT, by);
    }

    /** How often a divisor goes into a number and its next digit: guessed from the divisor's first digit, at most two too high. */
    private static long digit(long number, long next, long by) {
        final long first = by >>> Integer.SIZE;
        long digit = Long.divideUnsigned(number, first);
        long rest = number - digit * first;
        while (rest <= DIGIT
                && (digit > DIGIT || Long.compareUnsigned(digit * (by & DIGIT), rest << Integer.SIZE | next) > 0)) {
            digit--;
            rest += first;
        }
        return digit;
    }
}
