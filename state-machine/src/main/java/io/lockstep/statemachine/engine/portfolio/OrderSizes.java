package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import org.jspecify.annotations.Nullable;

/** The sizes that a shard allows for market orders. Quantities are signed: negative sells. */
public final class OrderSizes {
    private OrderSizes() {}

    /** Rounds toward zero. */
    public static long toStep(Shard shard, long lots) {
        final long step = stepLots(shard);
        return lots / step * step;
    }

    /** Whether an order reaches the venue's minimums. Without a quote, only its quantity is judged. */
    public static boolean isTradable(Shard shard, long lots) {
        final Instrument instrument = shard.instrument();
        final long size = Math.abs(lots);
        if (size == 0
                || size
                        < Math.max(
                                instrument.minQuantityLots(),
                                instrument.filters().marketMinLots())) {
            return false;
        }
        final boolean closesDerivative = !instrument.kind().isSpot()
                && -Long.signum(lots) * shard.position().lots() >= size;
        final long ticks = touchTicks(shard, lots);
        if (closesDerivative || ticks == 0 || !instrument.filters().marketHasMinNotional()) {
            return true;
        }
        final long notionalUnits = instrument.notionalUnits(ticks, size);
        return notionalUnits == Money.OVERFLOW || notionalUnits >= instrument.minNotionalUnits();
    }

    /** The price that a market order meets; 0 without a quote. */
    static long touchTicks(Shard shard, long lots) {
        return lots > 0 ? shard.book().askTicks() : shard.book().bidTicks();
    }

    /**
     * The part of a quantity that fits into one order. A reduction is also split at the shard's maximum order, but an increase
     * is not: splitting it would defeat that limit.
     */
    public static long firstPart(Shard shard, long lots, boolean isReduction) {
        final Instrument instrument = shard.instrument();
        long max = bounded(instrument.maxQuantityLots(), instrument.filters().marketMaxLots());
        if (isReduction) {
            max = bounded(max, shard.limit(RiskLimit.MAX_ORDER_LOTS));
        }
        final long size = Math.abs(lots);
        if (size <= max || toStep(shard, max) == 0) {
            return lots;
        }
        // Equal parts, so that the last one is not below the minimum.
        return Long.signum(lots) * Math.max(toStep(shard, size / Math.ceilDiv(size, max)), toStep(shard, max / 2));
    }

    private static long bounded(long lots, long maxLots) {
        return maxLots > 0 ? Math.min(lots, maxLots) : lots;
    }

    /** The lots that an amount of the settlement asset buys, with its sign. */
    public static long lotsWorth(Shard shard, long amountUnits, long priceTicks) {
        final Instrument instrument = shard.instrument();
        // A linear instrument's value is symmetric in price and quantity, so the same division gives either.
        final long units = amountUnits == 0 ? 0 : instrument.ticksOf(Math.abs(amountUnits), priceTicks);
        final long lots = (units == Money.OVERFLOW ? Long.MAX_VALUE / 4 : units) / instrument.unitsPerLot();
        return Long.signum(amountUnits) * toStep(shard, lots);
    }

    /** Whether the target or an open order adds to the position. */
    public static boolean mayGrow(PortfolioLeg leg, @Nullable SyntheticOrder working) {
        final int side = leg.side();
        boolean mayGrow = Long.signum(leg.target().value()) == side
                || (working != null && working.side().sign() == side);
        for (SyntheticOrder order = leg.firstLimitOrder(); order != null; order = leg.nextLimitOrder(order)) {
            mayGrow |= order.side().sign() == side;
        }
        return mayGrow;
    }

    /** The quantity step of a market order. */
    public static long stepLots(Shard shard) {
        return Math.max(
                shard.instrument().quantityStepLots(),
                shard.instrument().filters().marketStepLots());
    }
}
