package io.lockstep.edge.api;

import io.lockstep.edge.http.Problem;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Explains why a text is not a usable decimal. */
final class DecimalText {
    private static final Pattern EXPONENT = Pattern.compile("-?[0-9]{1,20}(?:\\.[0-9]{0,20})?[eE][+-]?[0-9]{1,2}");
    private static final Pattern PLAIN = Pattern.compile("[0-9]{0,40}\\.?[0-9]{0,40}");

    private DecimalText() {}

    static Problem problem(String field, String text, int exponent) {
        final String given = ", but is \"" + (text.length() > 40 ? text.substring(0, 40) + "…" : text) + '"';
        if (text.startsWith("-")) {
            return Problem.invalid(field, "must be positive" + given, "Send the value without a sign.");
        } else if (text.indexOf(',') >= 0) {
            return Problem.invalid(
                    field,
                    "must not contain a comma" + given,
                    "Use a decimal point and no thousands separator, as in 1000.5.");
        } else if (EXPONENT.matcher(text).matches()) {
            return Problem.invalid(
                    field,
                    "must not have an exponent" + given,
                    "Write " + new BigDecimal(text).stripTrailingZeros().toPlainString() + ".");
        } else if (!text.isEmpty() && PLAIN.matcher(text).matches() && !text.equals(".")) {
            return hasMoreDecimals(text, exponent)
                    ? Problem.invalid(
                            field,
                            "must have at most " + Math.max(0, -exponent) + " decimals" + given,
                            "Round the value.")
                    : Problem.invalid(
                            field,
                            "must fit in 64 bits and be a multiple of its step" + given,
                            "Check the value against the instrument's rules.");
        }
        return Problem.invalid(field, "must be a number" + given, "Write a plain decimal, as in 0.05.");
    }

    private static boolean hasMoreDecimals(String text, int exponent) {
        final BigDecimal number = new BigDecimal(text).stripTrailingZeros();
        return number.scale() > Math.max(0, -exponent);
    }
}
