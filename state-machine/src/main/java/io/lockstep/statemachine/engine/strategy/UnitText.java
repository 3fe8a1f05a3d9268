package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;

/**
 * Parses a strategy's parameter declarations, such as "60 s", "10 bp" and "0.01 BTC", into the engine's integer units. The suffix
 * of the parameter's name selects the unit. A value that is not exact is an error.
 */
final class UnitText {
    private static final String[] TIMES = {"ns", "us", "ms", "s", "m", "min", "h", "d"};
    private static final long[] TIMES_NS = {
        1, 1_000, 1_000_000, 1_000_000_000L, 60_000_000_000L, 60_000_000_000L, 3_600_000_000_000L, 86_400_000_000_000L
    };
    private static final String[] PARTS = {"ppm", "bp", "%"};
    private static final long[] PARTS_PPM = {1, 100, 10_000};
    private static final long UNITS = 100_000_000;

    private UnitText() {}

    static long parse(String name, String text, Instrument instrument) {
        if (name.endsWith("Ns")) {
            return among(text, TIMES, TIMES_NS, 1, "a duration such as \"60 s\"");
        } else if (name.endsWith("Ppm")) {
            return among(text, PARTS, PARTS_PPM, 1, "a ratio such as \"10 bp\" or \"0.1 %\"");
        } else if (name.endsWith("Bp")) {
            return among(text, PARTS, PARTS_PPM, 100, "a ratio in whole basis points, such as \"10 bp\"");
        } else if (name.endsWith("Lots")) {
            return lots(text, instrument);
        } else if (name.endsWith("Units")) {
            final String[] assets = {instrument.settleAsset()};
            requireAsset(text, false, assets[0]);
            return among(
                    text,
                    assets,
                    new long[] {UNITS},
                    1,
                    "an amount of " + assets[0] + ", such as \"500 " + assets[0] + '"');
        }
        throw new IllegalArgumentException(name + " = \"" + text + "\": the name must end with its unit: Ns, Ppm, Bp,"
                + " Lots or Units. For a plain number, use parameter(name, default, min, max)");
    }

    /** Throws if the text ends with the name of another asset. */
    private static void requireAsset(String text, boolean isQuantity, String asset) {
        final String name = text.substring(numberEnd(text)).strip();
        boolean isAsset = !name.isEmpty();
        for (int i = 0; i < name.length(); i++) {
            isAsset &= isDigit(name.charAt(i)) || (name.charAt(i) >= 'A' && name.charAt(i) <= 'Z');
        }
        if (isAsset && !name.equals(asset)) {
            throw new WrongAssetException(text, isQuantity, asset, name);
        }
    }

    private static int numberEnd(String text) {
        int end = 0;
        while (end < text.length() && (text.charAt(end) == '.' || isDigit(text.charAt(end)))) {
            end++;
        }
        return end;
    }

    /** Rounds to the instrument's quantity step and minimum, so that one default suits every instrument. */
    private static long lots(String text, Instrument instrument) {
        final String asset = instrument.kind().isInverse() ? instrument.quoteAsset() : instrument.baseAsset();
        requireAsset(text, true, asset);
        final long units = among(text, new String[] {asset, ""}, new long[] {UNITS, UNITS}, 1, "an amount of " + asset);
        final long step = instrument.quantityStepLots();
        final long lots = Math.ceilDiv(units, instrument.unitsPerLot());
        return Math.max(Math.ceilDiv(lots, step) * step, instrument.minQuantityLots());
    }

    /** Parses a decimal number followed by one of these units. */
    private static long among(String text, String[] names, long[] worth, long unit, String what) {
        final int end = numberEnd(text);
        final String name = text.substring(end).strip();
        for (int i = 0; i < names.length; i++) {
            if (names[i].equals(name)) {
                final long number = decimal(text, end, worth[i]);
                if (number >= 0 && number % unit == 0) {
                    return number / unit;
                }
            }
        }
        throw new IllegalArgumentException(
                '"' + text + "\" is not " + what + ", or has too many decimals, or is too large");
    }

    /** The number before {@code end} times {@code worth}; -1 if the result is not an integer or overflows. */
    private static long decimal(String text, int end, long worth) {
        long digits = 0;
        long divisor = 0;
        boolean isNumber = false;
        for (int i = 0; i < end; i++) {
            if (text.charAt(i) == '.') {
                if (divisor > 0) {
                    return -1;
                }
                divisor = 1;
                continue;
            }
            if (digits > Long.MAX_VALUE / 10 - 1 || divisor > Long.MAX_VALUE / 10) {
                return -1;
            }
            digits = digits * 10 + text.charAt(i) - '0';
            divisor *= 10;
            isNumber = true;
        }
        final long by = Math.max(1, divisor);
        final long number = Money.multiplyDivide(digits, worth, by);
        final boolean isExact = number != Money.OVERFLOW && number * by == digits * worth;
        return isNumber && isExact ? number : -1;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
