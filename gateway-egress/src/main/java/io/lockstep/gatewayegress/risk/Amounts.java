package io.lockstep.gatewayegress.risk;

import java.math.BigDecimal;

/** Exact products for the pre-trade check. */
final class Amounts {
    /** A larger amount counts as this one, which exceeds every limit. */
    static final long MAX_UNITS = Long.MAX_VALUE / 128;

    private static final int MAX_POWER = 18;

    private Amounts() {}

    /** {@code a * b * c * 10^exponent}, rounded towards zero, and at most {@link #MAX_UNITS}. It allocates only beyond 63 bits. */
    static long product(long a, long b, long c, int exponent) {
        long factor = c;
        int scale = exponent;
        while (factor != 0 && factor % 10 == 0) {
            factor /= 10;
            scale++;
        }
        if (Math.abs(scale) <= MAX_POWER) {
            final long power = Math.powExact(10L, Math.abs(scale));
            final long product = times(times(times(a, b), factor), scale > 0 ? power : 1);
            if (product >= 0) {
                return Math.min(scale < 0 ? product / power : product, MAX_UNITS);
            }
        }
        return BigDecimal.valueOf(a)
                .multiply(BigDecimal.valueOf(b))
                .multiply(BigDecimal.valueOf(c))
                .scaleByPowerOfTen(exponent)
                .min(BigDecimal.valueOf(MAX_UNITS))
                .longValue();
    }

    /** Negative if a factor is negative, or the product overflows. */
    private static long times(long a, long b) {
        return a < 0 || b < 0 || Math.multiplyHigh(a, b) != 0 ? -1 : a * b;
    }
}
