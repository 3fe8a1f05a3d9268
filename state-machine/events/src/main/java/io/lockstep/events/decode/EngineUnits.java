package io.lockstep.events.decode;

import io.lockstep.codecs.WideUnits;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.LotFractions;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Converts between the engine's integers (ticks, lots, units) and the exact decimals of events. */
public final class EngineUnits {
    private static final int MONEY_SCALE = -Instrument.UNIT_EXPONENT;

    private EngineUnits() {}

    /** With as many decimals as the instrument's price step has, and more if the price needs them. */
    public static BigDecimal price(Instrument instrument, long ticks) {
        return decimal(ticks, instrument.priceExponent(), instrument.priceStepTicks());
    }

    /** Null for 0, which stands for "at market". */
    static @Nullable BigDecimal optionalPrice(Instrument instrument, long ticks) {
        return ticks == 0 ? null : price(instrument, ticks);
    }

    /** With as many decimals as the instrument's quantity step has, and more if the quantity needs them. */
    public static BigDecimal quantity(Instrument instrument, long lots) {
        return decimal(lots, instrument.quantityExponent(), instrument.quantityStepLots());
    }

    static BigDecimal quantity(Instrument instrument, long lots, long lotFraction) {
        return lotFraction == 0
                ? quantity(instrument, lots)
                : LotFractions.lots(lots, lotFraction).movePointRight(instrument.quantityExponent());
    }

    /** A quantity in 10^-8 of its asset, with any fraction of a lot. */
    public static long quantityUnits(Instrument instrument, BigDecimal quantity) {
        return quantity.multiply(BigDecimal.valueOf(instrument.contractUnits())).longValue();
    }

    /** A finer fill, or a fee in the base asset, can leave a fraction of a lot. */
    static BigDecimal position(Instrument instrument, long units) {
        final long lots = units / instrument.unitsPerLot();
        return lots * instrument.unitsPerLot() == units
                ? quantity(instrument, lots)
                : LotFractions.position(instrument, units);
    }

    /** With eight decimals. */
    public static BigDecimal money(long units) {
        return BigDecimal.valueOf(units, MONEY_SCALE);
    }

    static BigDecimal balance(LedgerAccount wallet) {
        return new BigDecimal(WideUnits.of(wallet.wraps(), wallet.lowUnits()), MONEY_SCALE);
    }

    /** Returns 0 for null. */
    public static long ticks(Instrument instrument, @Nullable BigDecimal price) {
        return price == null
                ? 0
                : price.movePointLeft(instrument.priceExponent()).longValue();
    }

    public static long lots(Instrument instrument, BigDecimal quantity) {
        return quantity.movePointLeft(instrument.quantityExponent()).longValue();
    }

    public static long units(BigDecimal money) {
        return money.movePointRight(MONEY_SCALE).longValue();
    }

    private static BigDecimal decimal(long value, int exponent, long step) {
        long digits = value;
        long stepDigits = step;
        int scale = -exponent;
        while (scale > 0 && stepDigits % 10 == 0 && digits % 10 == 0) {
            digits /= 10;
            stepDigits /= 10;
            scale--;
        }
        final BigDecimal decimal = BigDecimal.valueOf(digits, scale);
        return scale < 0 ? decimal.setScale(0) : decimal;
    }
}
