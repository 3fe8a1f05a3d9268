package io.lockstep.marketfiles.text;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;

/**
 * Numbers as programs and people write them, as whole numbers of a power of ten. No floating point, and no garbage.
 *
 * <p>What is less than a unit is rounded. Where that changes the value by more than a millionth, the number is refused.
 */
final class NumberText {
    /** There is no number: an empty field, or one that says so, like NaN or null. */
    static final long NONE = Long.MIN_VALUE;

    private static final Set<String> NO_NUMBERS =
            Set.of("", "nan", "null", "none", "n/a", "na", "#n/a", "nil", "-", "--", "\\n");
    private static final int DIGITS_MAX = 18;
    private static final int GROUP_DIGITS = 3;
    private static final long MILLION = 1_000_000;

    /** From here on, a double cannot hold every whole number. */
    private static final long MAX_FLOAT_ID = 1L << 53;

    private static final long[] POWERS = new long[DIGITS_MAX + 1];

    static {
        POWERS[0] = 1;
        for (int i = 1; i < POWERS.length; i++) {
            POWERS[i] = 10 * POWERS[i - 1];
        }
    }

    private final char point;
    private final char group;

    /** What was read of a number: {@code digits * 10^scale}. */
    private long digits;

    private int scale;
    private boolean isNegative;

    /** Whether a float id has been seen with all its digits. */
    private boolean hasFullIds;

    /** A valid number does not fit the unit: it is too large, or it would lose significant digits. */
    static final class RangeException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private RangeException(String message) {
            super(message);
        }
    }

    /** @param hasDecimalComma 1.234,5 and not 1,234.5 */
    NumberText(boolean hasDecimalComma) {
        point = hasDecimalComma ? ',' : '.';
        group = hasDecimalComma ? '.' : ',';
    }

    boolean hasDecimalComma() {
        return point == ',';
    }

    /**
     * @param exponent the unit is 10^this; not above 0
     * @return {@link #NONE} if the field has no number
     * @throws IllegalArgumentException if it has something else, or more than a long holds; the message begins with the
     *     text and says what it is
     */
    long parse(byte[] text, int begin, int end, int exponent) {
        return parse(text, begin, end, exponent, false);
    }

    /** The same for what need not be exact: rounds it, however much is lost. */
    long parseRounded(byte[] text, int begin, int end, int exponent) {
        return parse(text, begin, end, exponent, true);
    }

    private long parse(byte[] text, int begin, int end, int exponent, boolean isRounded) {
        long number = 0;
        int at = begin;
        while (at < end && isDigit(text[at])) {
            number = 10 * number + text[at++] - '0';
        }
        int missing = -exponent;
        if (at > begin && at < end && text[at] == point) {
            missing -= end - ++at;
            while (at < end && isDigit(text[at])) {
                number = 10 * number + text[at++] - '0';
            }
        }
        final int length = end - begin;
        if (at == end && length > 0 && length <= DIGITS_MAX && missing >= 0 && missing <= DIGITS_MAX) {
            final long power = POWERS[missing];
            if (number <= Long.MAX_VALUE / power) {
                return number * power;
            }
        }
        return parseCarefully(text, begin, end, exponent, isRounded);
    }

    private static boolean isDigit(byte letter) {
        return letter >= '0' && letter <= '9';
    }

    private long parseCarefully(byte[] text, int begin, int end, int exponent, boolean isRounded) {
        if (!read(text, begin, end)) {
            return NONE;
        }
        final long amount = amount(text, begin, end, exponent, isRounded);
        return isNegative ? -amount : amount;
    }

    /** The value of a number of any size, for detecting the layout of a table; NaN if the text is not a number. */
    double approximate(String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try {
            return approximate(bytes, 0, bytes.length);
        } catch (IllegalArgumentException e) {
            return Double.NaN;
        }
    }

    /**
     * @return NaN if the field has no number
     * @throws IllegalArgumentException if it has something else
     */
    double approximate(byte[] text, int begin, int end) {
        return read(text, begin, end)
                ? BigDecimal.valueOf(isNegative ? -digits : digits, -scale).doubleValue()
                : Double.NaN;
    }

    /**
     * Parses an id, which a data frame may have turned into a float: 4448304093.0 or 4.448304093e9.
     *
     * @return 0 if the field is not a whole number, or if the float may have lost digits of the id
     */
    long parseFloatId(byte[] text, int begin, int end) {
        if (begin == end || !isDigit(text[end - 1]) || !scan(text, begin, end) || Math.abs(scale) > DIGITS_MAX) {
            return 0;
        }
        hasFullIds |= scale <= 0;
        if (scale > 0) {
            // 4.4483041e9 is either the shortest form of an id that ends with zeros, or rounded, as all ids of its file
            // would be.
            return hasFullIds && digits < MAX_FLOAT_ID / POWERS[scale] ? digits * POWERS[scale] : 0;
        }
        final long id = digits / POWERS[-scale];
        return digits % POWERS[-scale] == 0 && id < MAX_FLOAT_ID ? id : 0;
    }

    /** Sets the sign, the digits and the scale; false if the field has no number. */
    private boolean read(byte[] text, int begin, int end) {
        int first = begin;
        int last = end;
        while (first < last && text[first] == ' ') {
            first++;
        }
        while (last > first && text[last - 1] == ' ') {
            last--;
        }
        isNegative = first < last && text[first] == '-';
        if (first < last && (isNegative || text[first] == '+')) {
            first++;
        }
        if (first < last && scan(text, first, last)) {
            return true;
        }
        final String string = Texts.string(text, begin, end);
        if (NO_NUMBERS.contains(string.toLowerCase(Locale.ROOT))) {
            return false;
        }
        final String plain = Texts.plain(string);
        if (!plain.isEmpty() && !plain.equals(string)) {
            final byte[] bytes = plain.getBytes(StandardCharsets.UTF_8);
            return read(bytes, 0, bytes.length);
        }
        throw new IllegalArgumentException(string + " is not a number");
    }

    /** Reads digits and all that can stand between and behind them. */
    private boolean scan(byte[] text, int begin, int end) {
        digits = 0;
        scale = 0;
        int pointAt = -1;
        int groupAt = -1;
        int at = begin;
        for (; at < end; at++) {
            final int letter = text[at];
            if (isDigit(text[at])) {
                addDigit(letter - '0', pointAt >= 0);
            } else if (letter == point && pointAt < 0 && isWholeGroup(groupAt, at)) {
                pointAt = at;
            } else if (isGroup(letter) && pointAt < 0 && isBehindGroup(begin, groupAt, at)) {
                groupAt = at;
            } else {
                break;
            }
        }
        final boolean hasDigits = at - begin > (pointAt < 0 ? 0 : 1);
        final boolean isGrouped = pointAt >= 0 || isWholeGroup(groupAt, at);
        return hasDigits && isGrouped && (at == end || scanExponent(text, at, end));
    }

    private void addDigit(int digit, boolean isFraction) {
        if (digits <= (Long.MAX_VALUE - digit) / 10) {
            digits = 10 * digits + digit;
            scale -= isFraction ? 1 : 0;
        } else {
            scale += isFraction ? 0 : 1;
        }
    }

    private boolean isGroup(int letter) {
        return letter == group || letter == ' ' || letter == '\'';
    }

    private static boolean isBehindGroup(int begin, int groupAt, int at) {
        return groupAt < 0 ? at > begin && at - begin <= GROUP_DIGITS : isWholeGroup(groupAt, at);
    }

    private static boolean isWholeGroup(int groupAt, int at) {
        return groupAt < 0 || at - groupAt - 1 == GROUP_DIGITS;
    }

    /** The end of 1.5e-05, or of 1.5K as web pages write volumes. */
    private boolean scanExponent(byte[] text, int begin, int end) {
        final int letter = text[begin] & ~0x20;
        if (end == begin + 1) {
            final int thousands = "KMBT".indexOf(letter) + 1;
            scale += thousands * GROUP_DIGITS;
            return thousands > 0;
        }
        final boolean isSigned = text[begin + 1] == '-' || text[begin + 1] == '+';
        int power = 0;
        int at = begin + (isSigned ? 2 : 1);
        if (letter != 'E' || at == end || end - at > GROUP_DIGITS) {
            return false;
        }
        for (; at < end; at++) {
            if (!isDigit(text[at])) {
                return false;
            }
            power = 10 * power + text[at] - '0';
        }
        scale += text[begin + 1] == '-' ? -power : power;
        return true;
    }

    /** What was scanned, in units of 10^exponent. */
    private long amount(byte[] text, int begin, int end, int exponent, boolean isRounded) {
        final int shift = scale - exponent;
        if (shift >= 0 || digits == 0) {
            if (digits != 0 && (shift > DIGITS_MAX || digits > Long.MAX_VALUE / POWERS[shift])) {
                throw new RangeException(Texts.string(text, begin, end) + " is too large for units of 10^" + exponent);
            }
            return digits == 0 ? 0 : digits * POWERS[shift];
        }
        final long power = -shift > DIGITS_MAX ? Long.MAX_VALUE : POWERS[-shift];
        final long rest = digits % power;
        final boolean isUp = rest >= power - rest;
        if (!isRounded && (isUp ? power - rest : rest) > digits / MILLION) {
            throw new RangeException(
                    Texts.string(text, begin, end) + " has too many decimals for units of 10^" + exponent);
        }
        return digits / power + (isUp ? 1 : 0);
    }
}
