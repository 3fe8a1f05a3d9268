package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonValue;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** An exact decimal number, which JSON carries as a string. */
@Doc("An exact decimal number, or \"unknown\" for an amount that exceeds the engine's range")
public record Decimal(@JsonValue String text) {
    /** In the quote asset, with at least the decimals of the price step. */
    public static Decimal price(Instrument instrument, long ticks) {
        return of(ticks, instrument.priceExponent(), instrument.priceStepTicks());
    }

    /** Null for 0, which the engine uses for an absent price. */
    public static @Nullable Decimal optionalPrice(Instrument instrument, long ticks) {
        return ticks == 0 ? null : price(instrument, ticks);
    }

    /** In the base asset or in contracts, with at least the decimals of the quantity step. */
    public static Decimal quantity(Instrument instrument, long lots) {
        return of(lots, instrument.quantityExponent(), instrument.quantityStepLots());
    }

    /** An amount of any asset, without trailing zeros. */
    public static Decimal money(long units) {
        return units == Money.OVERFLOW ? new Decimal("unknown") : of(units, Instrument.UNIT_EXPONENT, 0);
    }

    private static Decimal of(long value, int exponent, long step) {
        final BigDecimal number = BigDecimal.valueOf(value, -exponent).stripTrailingZeros();
        final int stepScale =
                BigDecimal.valueOf(step, -exponent).stripTrailingZeros().scale();
        return new Decimal(number.setScale(Math.max(number.scale(), stepScale)).toPlainString());
    }

    @Override
    public String toString() {
        return text;
    }
}
