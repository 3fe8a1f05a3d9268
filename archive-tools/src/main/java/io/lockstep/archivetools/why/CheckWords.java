package io.lockstep.archivetools.why;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.archivetools.why.Story.Checked;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.risk.Check;
import io.lockstep.statemachine.engine.risk.Check.Unit;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.wire.Names;
import org.jspecify.annotations.Nullable;

/** The numbers of risk checks in the units that people use, and how much was left. */
public final class CheckWords {

    private CheckWords() {}

    /** One check, as {@link io.lockstep.statemachine.engine.risk.RiskTrace} is shown it. */
    public static Checked of(Check check, Scope scope, long observed, long allowed, boolean isPassed, Shard shard) {
        final Unit unit = check.unit();
        final Instrument instrument = shard.instrument();
        return new Checked(
                check.name(),
                scope.name(),
                check == Check.ORDER_RATE ? (isPassed ? "within" : "too many") : number(observed, unit, instrument),
                unit == Unit.STATE ? "not HALTED" : limit(check, allowed, unit, instrument),
                headroom(check, observed, allowed, unit, instrument),
                isPassed,
                check.meaning());
    }

    private static String limit(Check check, long allowed, Unit unit, Instrument instrument) {
        if (allowed == RiskLimit.NONE && (unit == Unit.COUNT || unit == Unit.SETTLE)) {
            return "any";
        }
        if (check == Check.ORDER_RATE) {
            return "within";
        }
        return check == Check.SELF_TRADE && allowed == 0 ? "no own order" : number(allowed, unit, instrument);
    }

    private static String number(long value, Unit unit, Instrument instrument) {
        if (value == Money.OVERFLOW) {
            return "unknown";
        }
        return switch (unit) {
            case LOTS ->
                Names.spec(instrument).quantityUnit().limitText(UnitWords.plain(value, instrument.quantityExponent()));
            case PRICE -> UnitWords.plain(value, instrument.priceExponent());
            case HALF_TICKS -> UnitWords.plain(value * 5, instrument.priceExponent() - 1);
            case QUOTE -> UnitWords.plain(value, Instrument.UNIT_EXPONENT) + " " + instrument.quoteAsset();
            case SETTLE -> UnitWords.of("Units", value, instrument);
            case PAYMENT -> UnitWords.plain(value, Instrument.UNIT_EXPONENT);
            case NS -> UnitWords.duration(value);
            case PPM -> UnitWords.of("Ppm", value, instrument);
            case COUNT -> Long.toString(value);
            case STATE -> TradingState.values()[(int) value].name();
            case YES_NO -> value == 0 ? "no" : "yes";
        };
    }

    /** Null where more or less of it makes no difference. */
    private static @Nullable String headroom(
            Check check, long observed, long allowed, Unit unit, Instrument instrument) {
        final boolean isKnown = observed != Money.OVERFLOW && allowed != Money.OVERFLOW;
        final boolean isLimit = allowed != RiskLimit.NONE || unit == Unit.HALF_TICKS;
        if (!isKnown || !isLimit) {
            return null;
        }
        return switch (check.bound()) {
            case AT_MOST -> number(allowed - observed, unit, instrument);
            case AT_LEAST -> number(observed - allowed, unit, instrument);
            case NONE -> null;
        };
    }
}
