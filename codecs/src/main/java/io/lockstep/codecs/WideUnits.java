package io.lockstep.codecs;

import java.math.BigDecimal;
import java.math.BigInteger;

/** Wallet balances beyond 64 bits. Messages carry one as {@code wraps * 2^64 + lowUnits}, where both parts are signed. */
public final class WideUnits {
    private static final int DECIMALS = 8;

    private WideUnits() {}

    public static BigInteger of(long wraps, long lowUnits) {
        return BigInteger.valueOf(wraps).shiftLeft(Long.SIZE).add(BigInteger.valueOf(lowUnits));
    }

    public static long low(BigInteger units) {
        return units.longValue();
    }

    public static long wraps(BigInteger units) {
        return units.subtract(BigInteger.valueOf(low(units)))
                .shiftRight(Long.SIZE)
                .longValueExact();
    }

    /** With all eight decimals. */
    public static String text(BigInteger units) {
        return new BigDecimal(units, DECIMALS).toPlainString();
    }

    /** Without trailing zeros. */
    public static String plain(BigInteger units) {
        return new BigDecimal(units, DECIMALS).stripTrailingZeros().toPlainString();
    }

    public static String text(long wraps, long lowUnits) {
        return text(of(wraps, lowUnits));
    }
}
