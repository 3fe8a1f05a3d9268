package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonValue;
import io.lockstep.commands.json.Doc;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/** An exact decimal number, which JSON carries as a string. */
@Doc("An exact decimal number, or \"unknown\" for an amount that exceeds the engine's range")
public record Decimal(@JsonValue String text) {
    public static Decimal of(BigDecimal number) {
        return new Decimal(number.toPlainString());
    }

    /** In the quote asset, with at least the decimals of the price step. */
    public static Decimal price(Instrument instrument, long ticks) {
        return of(EngineUnits.price(instrument, ticks));
    }

    /** Null for 0, which the engine uses for an absent price. */
    public static @Nullable Decimal optionalPrice(Instrument instrument, long ticks) {
        return ticks == 0 ? null : price(instrument, ticks);
    }

    /** In the base asset or in contracts, with at least the decimals of the quantity step. */
    public static Decimal quantity(Instrument instrument, long lots) {
        return of(EngineUnits.quantity(instrument, lots));
    }

    /** Converts this quantity of an instrument to coins. */
    public Decimal inCoins(Instrument instrument) {
        return of(Names.spec(instrument).amount(new BigDecimal(text)));
    }

    /** An amount of any asset, without trailing zeros. */
    public static Decimal money(long units) {
        return units == Money.OVERFLOW
                ? new Decimal("unknown")
                : of(EngineUnits.money(units).stripTrailingZeros());
    }

    @Override
    public String toString() {
        return text;
    }

    /** With two decimals; null if the whole is 0. */
    public static @Nullable Decimal percent(long part, long whole) {
        return whole == 0 || part == Money.OVERFLOW
                ? null
                : of(BigDecimal.valueOf(part, -2)
                        .divide(BigDecimal.valueOf(whole).abs(), 2, RoundingMode.HALF_UP));
    }
}
