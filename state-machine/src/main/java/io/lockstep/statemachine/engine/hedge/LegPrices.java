package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.protection.Protection;

/** Recognises legs that only share a name, such as a share and a meme coin, by their prices. */
public final class LegPrices {
    /** The higher price may exceed the lower one by this fraction of it. */
    private static final long BASIS_DIVISOR = 4;

    private LegPrices() {}

    /** False if a price is stale, or the legs settle in assets that cannot be compared. */
    public static boolean areFarApart(EngineState state, HedgedPosition position) {
        final Shard first = position.first().shard();
        final Shard second = position.second().shard();
        final long nowNs = state.clock().nowNs();
        final long firstUnits = CoinValues.valueUnits(position.first());
        final long secondUnits = CoinValues.valueUnits(position.second());
        if (firstUnits <= 0
                || secondUnits <= 0
                || Protection.hasStalePrices(first, nowNs)
                || Protection.hasStalePrices(second, nowNs)) {
            return false;
        }
        final long inFirst =
                state.valuation().feeInSettlement(first, second.instrument().settleAssetId(), secondUnits);
        if (inFirst != Money.OVERFLOW) {
            return differ(firstUnits, inFirst);
        }
        final long inSecond =
                state.valuation().feeInSettlement(second, first.instrument().settleAssetId(), firstUnits);
        if (inSecond != Money.OVERFLOW) {
            return differ(inSecond, secondUnits);
        }
        return CoinValues.isInDollars(first) && CoinValues.isInDollars(second) && differ(firstUnits, secondUnits);
    }

    private static boolean differ(long units, long otherUnits) {
        return Math.abs(units - otherUnits) > Math.min(units, otherUnits) / BASIS_DIVISOR;
    }

    /** Such as {@code CATUSDT in account 0 trades at 410 USDT per CAT, and 1000CATUSDT in account 1 at 0.007 USDT per 1000CAT}. */
    public static String describe(HedgedPosition position) {
        return describe(position.first().shard(), " trades at ") + ", and "
                + describe(position.second().shard(), " at ");
    }

    private static String describe(Shard shard, String verb) {
        final Instrument instrument = shard.instrument();
        return instrument.symbol() + " in account " + shard.account().accountId() + verb + midPrice(shard) + " "
                + instrument.settleAsset() + " per " + instrument.baseAsset();
    }

    private static String midPrice(Shard shard) {
        final int exponent = shard.instrument().priceExponent();
        final String ticks = Long.toString(shard.book().twiceMidTicks() / 2);
        if (exponent >= 0) {
            return ticks + "0".repeat(exponent);
        }
        final String digits = "0".repeat(Math.max(0, 1 - exponent - ticks.length())) + ticks;
        return digits.substring(0, digits.length() + exponent) + "." + digits.substring(digits.length() + exponent);
    }
}
