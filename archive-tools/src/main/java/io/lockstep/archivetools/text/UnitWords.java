package io.lockstep.archivetools.text;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.Unit;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.Names;
import java.util.Locale;

/** Whole numbers as people read them: the end of a name says what it is counted in. */
public final class UnitWords {
    private static final long MILLISECOND_NS = 1_000_000;
    private static final long SECOND_NS = 1_000_000_000;
    private static final long MINUTE_NS = 60 * SECOND_NS;
    private static final long HOUR_NS = 60 * MINUTE_NS;
    private static final long DAY_NS = 24 * HOUR_NS;
    private static final int UNITS_EXPONENT = -8;

    private UnitWords() {}

    /** A value of this name, of a strategy that trades this instrument. */
    public static String of(String name, long value, Instrument instrument) {
        if (name.endsWith(Unit.DECIMAL_SUFFIX)) {
            return plain(value, UNITS_EXPONENT);
        } else if (name.endsWith("Lots")) {
            return plain(value, instrument.quantityExponent()) + " " + Names.quantityUnit(instrument);
        } else if (name.endsWith("Ticks")) {
            return plain(value, instrument.priceExponent());
        } else if (name.endsWith("Units")) {
            return plain(value, UNITS_EXPONENT) + " " + instrument.settleAsset();
        } else if (name.endsWith("Ns")) {
            return duration(value);
        } else if (name.endsWith("Ppm")) {
            return plain(value, -2) + " bp";
        } else if (name.endsWith("Ppb")) {
            return plain(value, -5) + " bp";
        }
        return name.endsWith("Bp") ? value + " bp" : Long.toString(value);
    }

    /** A decimal number without zeros at its end. */
    public static String plain(long value, int exponent) {
        final String text = Decimals.text(value, exponent);
        int end = text.length();
        while (text.indexOf('.') >= 0 && text.charAt(end - 1) == '0') {
            end--;
        }
        return text.substring(0, text.charAt(end - 1) == '.' ? end - 1 : end);
    }

    /** About: its two largest units. */
    public static String duration(long ns) {
        if (ns >= DAY_NS) {
            return ns / DAY_NS + " d" + rest(ns % DAY_NS / HOUR_NS, " h");
        } else if (ns >= HOUR_NS) {
            return ns / HOUR_NS + " h" + rest(ns % HOUR_NS / MINUTE_NS, " min");
        } else if (ns >= MINUTE_NS) {
            return ns / MINUTE_NS + " min" + rest(ns % MINUTE_NS / SECOND_NS, " s");
        } else if (ns >= SECOND_NS) {
            return String.format(Locale.ROOT, "%.1f s", (double) ns / SECOND_NS).replace(".0 s", " s");
        }
        return ns >= MILLISECOND_NS
                ? String.format(Locale.ROOT, "%.1f ms", (double) ns / MILLISECOND_NS)
                        .replace(".0 ms", " ms")
                : ns + " ns";
    }

    private static String rest(long count, String unit) {
        return count == 0 ? "" : " " + count + unit;
    }
}
