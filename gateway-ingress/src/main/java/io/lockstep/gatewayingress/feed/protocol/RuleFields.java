package io.lockstep.gatewayingress.feed.protocol;

import io.lockstep.codecs.log.InstrumentStatus;
import java.util.Map;
import java.util.Set;

/** The fields of one instrument's trading rules, by name. Errors name the instrument and the field. */
public record RuleFields(String symbol, Map<String, String> entry) {
    public static final int UNITS_EXPONENT = -8;

    public boolean has(String name) {
        return !entry.getOrDefault(name, "").isEmpty();
    }

    /** An optional limit, rounded down; 0 if it is missing. One beyond the range of ticks and lots saturates. */
    public long bound(String name, int exponent) throws RulesException {
        if (!has(name)) {
            return 0;
        }
        final long bound =
                Decimals.parseDown(text(name).toCharArray(), 0, text(name).length(), exponent);
        if (bound < 0 && bound != Decimals.TOO_BIG) {
            throw failure("has a bad " + name + ": " + text(name));
        }
        return bound < 0 ? FeedLimits.TICKS_OR_LOTS : Math.min(bound, FeedLimits.TICKS_OR_LOTS);
    }

    /** The exponent of the last significant decimal of a step; 0 for a whole number. */
    public int exponent(String name) throws RulesException {
        final int exponent = Math.max(Decimals.EXPONENT_MIN, -Decimals.decimalsOf(text(name)));
        number(name, exponent); // rejects other text, and more decimals
        return exponent;
    }

    public long positive(String name, int exponent) throws RulesException {
        final long number = number(name, exponent);
        if (number == 0) {
            throw failure("has a " + name + " of zero");
        }
        return number;
    }

    public long number(String name, int exponent) throws RulesException {
        final long number = Decimals.parse(text(name), exponent);
        if (number < 0) {
            throw failure("has a bad " + name + ", " + JsonValues.reasonOf(number) + ": " + text(name));
        }
        return number;
    }

    public String text(String name) throws RulesException {
        final String value = entry.get(name);
        if (value == null || value.isEmpty()) {
            throw failure("has no " + name);
        }
        return value;
    }

    /** An unknown value is an error, because closing the instrument would block its exits. */
    public InstrumentStatus status(String name, String trading, Set<String> closed) throws RulesException {
        if (!text(name).equals(trading) && !closed.contains(text(name))) {
            throw failure("has a bad " + name + ": " + text(name));
        }
        return text(name).equals(trading) ? InstrumentStatus.TRADING : InstrumentStatus.CLOSED;
    }

    public RulesException failure(String what) {
        return new RulesException(symbol + " " + what);
    }
}
