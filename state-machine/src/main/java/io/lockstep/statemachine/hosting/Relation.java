package io.lockstep.statemachine.hosting;

import java.math.BigDecimal;
import java.math.MathContext;

/** How a signal was compared with its threshold. */
public enum Relation {
    /** The value was only recorded. */
    NONE(""),
    ABOVE("above"),
    BELOW("below"),
    AT_LEAST("at least");

    private static final MathContext DIGITS = new MathContext(8);

    private final String words;

    Relation(String words) {
        this.words = words;
    }

    public boolean holds(double value, double threshold) {
        return switch (this) {
            case NONE -> true;
            case ABOVE -> value > threshold;
            case BELOW -> value < threshold;
            case AT_LEAST -> value >= threshold;
        };
    }

    /** How far a value is from satisfying it; infinite for NaN. */
    public double shortfall(double value, double threshold) {
        final double distance = this == BELOW ? value - threshold : threshold - value;
        return Double.isNaN(distance) ? Double.POSITIVE_INFINITY : distance;
    }

    /** Such as {@code below 30}; empty for {@link #NONE}. */
    public String condition(double threshold) {
        return this == NONE ? "" : words + " " + text(threshold);
    }

    /** A plain decimal with up to eight significant digits. */
    public static String text(double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros().toPlainString()
                : Double.toString(value);
    }
}
