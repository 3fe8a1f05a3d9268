package io.lockstep.gatewayingress.feed;

/** From a unit of 10^one exponent to one of 10^another; numbers that are not negative. */
final class Scale {
    /** Where there is no such number. */
    static final long NONE = -1;

    static final Scale SAME = new Scale(0, 0);

    private static final int DIGITS = 18;

    private final long factor;
    private final long divisor;

    Scale(int from, int to) {
        factor = power(from - to);
        divisor = power(to - from);
    }

    /** More than any number has digits makes no difference. */
    private static long power(int exponent) {
        long power = 1;
        for (int i = 0; i < Math.min(exponent, DIGITS); i++) {
            power *= 10;
        }
        return power;
    }

    /** The same amount; {@link #NONE} where it lies between two units, or no number holds it. */
    long exact(long number) {
        return number % divisor == 0 && number <= Long.MAX_VALUE / factor ? number / divisor * factor : NONE;
    }

    /** What is less than a unit is cut off, and what no number holds is the largest one. */
    long down(long number) {
        return number <= Long.MAX_VALUE / factor ? number / divisor * factor : Long.MAX_VALUE;
    }

    /** The smallest multiple of a step that is a whole number of units; {@link #NONE} if no number holds it. */
    long wholeStep(long step) {
        final long units = step / gcd(step, divisor);
        return units <= Long.MAX_VALUE / factor ? units * factor : NONE;
    }

    private static long gcd(long a, long b) {
        return b == 0 ? a : gcd(b, a % b);
    }

    /** As {@link #down}, but at least as much. */
    long up(long number) {
        return down(number) + (number % divisor == 0 ? 0 : 1);
    }
}
