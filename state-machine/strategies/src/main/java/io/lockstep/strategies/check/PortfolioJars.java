package io.lockstep.strategies.check;

import java.nio.charset.StandardCharsets;

/** What differs for a jar that uses the portfolio API: it may use floating point and {@code Math} freely. */
public final class PortfolioJars {
    private static final String STRATEGY = constant("io/lockstep/strategyapi/PortfolioStrategy");
    private static final String MATH = constant("java/lang/Math");
    private static final String STRICT_MATH = constant("java/lang/StrictMath");

    private PortfolioJars() {}

    /** A class name as it stands in a constant pool: tag, length and characters. */
    private static String constant(String name) {
        return "\1\0" + (char) name.length() + name;
    }

    public static boolean usesApi(Iterable<byte[]> classes) {
        for (final byte[] type : classes) {
            if (new String(type, StandardCharsets.ISO_8859_1).contains(STRATEGY)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Makes a class call {@code StrictMath}, which has all the methods of {@code Math} and gives the same bits on every processor.
     * Renaming the constant covers calls and method references alike, and a class file has no offsets that it would shift.
     */
    public static byte[] withStrictMath(byte[] type) {
        return new String(type, StandardCharsets.ISO_8859_1)
                .replace(MATH, STRICT_MATH)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Makes the advice name the methods of the portfolio API. */
    static Finding reworded(Finding finding) {
        final String advice = finding.advice()
                .replace("context.nowNs()", "portfolio.now()")
                .replace("context.parameter", "portfolio.param")
                .replace("context.", "portfolio.");
        return new Finding(finding.className(), finding.method(), finding.line(), finding.what(), advice);
    }
}
