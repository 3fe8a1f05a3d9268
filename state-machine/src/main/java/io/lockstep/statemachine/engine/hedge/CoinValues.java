package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;

/** Makes the prices of two legs comparable, whatever their ticks and contract sizes. */
final class CoinValues {
    /** A quantity whose value has enough digits, also for a cheap coin. */
    private static final long COMPARED_UNITS = 10_000_000_000L;

    private CoinValues() {}

    /** The other leg's price at which a coin costs the same as at a price of this shard; 0 if there is none. */
    static long parityTicks(HedgedPosition position, Shard shard, long ticks) {
        final HedgeLeg other = position.partner(position.leg(shard));
        final boolean isSameAsset =
                shard.instrument().settleAssetId() == other.shard().instrument().settleAssetId();
        final long otherTicks = other.shard().book().twiceMidTicks() / 2;
        final long otherUnits = valueUnits(other, otherTicks);
        if (otherUnits <= 0 || !(isSameAsset || (isInDollars(shard) && isInDollars(other.shard())))) {
            return 0;
        }
        final long parityTicks = Money.multiplyDivide(otherTicks, valueUnits(position.leg(shard), ticks), otherUnits);
        return parityTicks == Money.OVERFLOW ? 0 : parityTicks;
    }

    static long valueUnits(HedgeLeg leg) {
        return valueUnits(leg, leg.shard().book().twiceMidTicks() / 2);
    }

    /** The value of the same number of coins on either leg. */
    private static long valueUnits(HedgeLeg leg, long ticks) {
        final Instrument instrument = leg.shard().instrument();
        final long units = Money.multiply(COMPARED_UNITS, instrument.unitsPerLot() / leg.unitsOf(1));
        final long valueUnits = units == Money.OVERFLOW || ticks == 0 ? 0 : instrument.valueUnits(ticks, units);
        return valueUnits == Money.OVERFLOW ? Long.MAX_VALUE : valueUnits;
    }

    static boolean isInDollars(Shard shard) {
        return shard.instrument().settleAsset().contains("USD");
    }
}
