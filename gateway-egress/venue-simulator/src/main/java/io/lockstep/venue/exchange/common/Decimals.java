package io.lockstep.venue.exchange.common;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Exact conversions between decimal text and scaled integers. */
public final class Decimals {
    /** Money is counted in 10^-8 of an asset. */
    public static final int MONEY_EXPONENT = -8;

    /** What {@link #parse} answers for a value between two whole numbers. */
    public static final long INEXACT = -1;

    /** What {@link #parse} answers for a value that does not fit. */
    public static final long TOO_LARGE = -2;

    private static final BigInteger LONG_MAX = BigInteger.valueOf(Long.MAX_VALUE);

    private static final long[] POWERS_OF_TEN = {
        1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000, 1_000_000_000
    };

    private static final Pattern AMOUNT = Pattern.compile("[0-9]{1,15}(\\.[0-9]{1,8})?");

    private Decimals() {}

    /**
     * A decimal as a multiple of {@code 10^exponent}.
     *
     * @param text digits with at most one point between them, without sign
     * @return the multiple, or {@link #INEXACT}, or {@link #TOO_LARGE}
     */
    public static long parse(String text, int exponent) {
        final BigDecimal multiple = new BigDecimal(text).scaleByPowerOfTen(-exponent);
        if (multiple.stripTrailingZeros().scale() > 0) {
            return INEXACT;
        }
        final BigInteger whole = multiple.toBigInteger();
        return whole.compareTo(LONG_MAX) > 0 ? TOO_LARGE : whole.longValue();
    }

    /** As {@link #parse}, of either sign. @throws IllegalArgumentException where it is no such multiple */
    public static long parseSigned(String text, int exponent) {
        final boolean isNegative = text.startsWith("-");
        final long size = parse(isNegative ? text.substring(1) : text, exponent);
        if (size < 0) {
            throw new IllegalArgumentException(text + " is not a multiple of 10^" + exponent);
        }
        return isNegative ? -size : size;
    }

    /** {@code a * b / c}, rounded toward zero; beyond 2^63 it stays there. */
    public static long share(long a, long b, long c) {
        final long low = a * b;
        if (c > 0 && isProduct(a, b, low)) {
            return low / c;
        }
        return clamp(BigInteger.valueOf(a).multiply(BigInteger.valueOf(b)).divide(BigInteger.valueOf(c)));
    }

    /** {@code a * 10^exponent / b} for an exponent from 0, rounded toward zero; beyond 2^63 it stays there. */
    public static long quotient(long a, int exponent, long b) {
        return exponent < POWERS_OF_TEN.length
                ? share(a, POWERS_OF_TEN[exponent], b)
                : clamp(BigInteger.valueOf(a)
                        .multiply(BigInteger.TEN.pow(exponent))
                        .divide(BigInteger.valueOf(b)));
    }

    public static long clamp(BigInteger number) {
        return number.bitLength() < Long.SIZE ? number.longValue() : number.signum() * Long.MAX_VALUE;
    }

    /** How many decimals of a text are not just trailing zeros. */
    public static int places(String text) {
        return Math.max(0, new BigDecimal(text).stripTrailingZeros().scale());
    }

    /** {@code value * 10^exponent} with so many decimals, or more where it has more. */
    public static String text(long value, int exponent, int decimals) {
        final BigDecimal exact = BigDecimal.valueOf(value, -exponent);
        return exact.setScale(Math.max(decimals, -exponent)).toPlainString();
    }

    /** The same without zeros at its end, but at least so many decimals. */
    public static String shortest(long value, int exponent, int decimals) {
        final BigDecimal exact = BigDecimal.valueOf(value, -exponent).stripTrailingZeros();
        return exact.setScale(Math.max(decimals, exact.scale())).toPlainString();
    }

    /** Money with eight decimals. */
    public static String money(long units) {
        return text(units, MONEY_EXPONENT, -MONEY_EXPONENT);
    }

    /** A balance with eight decimals, also beyond 64 bits. */
    public static String money(BigInteger units) {
        return new BigDecimal(units, -MONEY_EXPONENT).toPlainString();
    }

    /** {@code a * b * 10^exponent} in whole numbers, rounded toward zero; beyond 2^63 it stays there. */
    public static long product(long a, long b, int exponent) {
        final long low = a * b;
        if (Math.abs(exponent) < POWERS_OF_TEN.length && isProduct(a, b, low)) {
            // nearly always
            if (exponent <= 0) {
                return low / POWERS_OF_TEN[-exponent];
            }
            final long scaled = low * POWERS_OF_TEN[exponent];
            if (isProduct(low, POWERS_OF_TEN[exponent], scaled)) {
                return scaled;
            }
        }
        BigInteger product = BigInteger.valueOf(a).multiply(BigInteger.valueOf(b));
        if (exponent >= 0) {
            product = product.multiply(BigInteger.TEN.pow(exponent));
        } else {
            product = product.divide(BigInteger.TEN.pow(-exponent));
        }
        return clamp(product);
    }

    /** Whether the low half of a product is all of it. */
    private static boolean isProduct(long a, long b, long low) {
        return Math.multiplyHigh(a, b) == low >> (Long.SIZE - 1);
    }

    /** The sum; beyond 2^63 it stays there. */
    public static long sum(long a, long b) {
        final long sum = a + b;
        final boolean hasOverflown = ((a ^ sum) & (b ^ sum)) < 0;
        return hasOverflown ? (a < 0 ? -Long.MAX_VALUE : Long.MAX_VALUE) : sum;
    }

    public static boolean isAmount(String text) {
        return AMOUNT.matcher(text).matches();
    }
}
