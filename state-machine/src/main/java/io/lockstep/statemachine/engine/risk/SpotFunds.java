package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;

/** The funds that spot orders need, in 10^-8 of the asset that they spend, or {@link Money#OVERFLOW}. */
public final class SpotFunds {
    private SpotFunds() {}

    /**
     * The funds that open orders on all shards reserve in the wallet from which an order on this shard and side is paid.
     *
     * @param headroomPpm added to each market purchase, whose price is not known yet
     */
    public static long reservedUnits(SyntheticOrders orders, Shard shard, Side side, long headroomPpm) {
        final int assetId = spentAssetId(shard.instrument(), side);
        long sum = 0;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            final Instrument instrument = order.shard().instrument();
            if (order.reservedLots() > 0
                    && order.shard().account() == shard.account()
                    && instrument.kind().isSpot()
                    && spentAssetId(instrument, order.side()) == assetId) {
                sum = Money.sum(sum, reservedUnits(order, headroomPpm));
            }
        }
        return sum;
    }

    public static long reservedUnits(SyntheticOrder order, long headroomPpm) {
        final boolean isAtMarket = order.terms().type().isAtMarket();
        final long ticks = isAtMarket ? order.shard().book().askTicks() : order.priceTicks();
        return neededUnits(
                order.shard().instrument(), order.side(), ticks, order.reservedLots(), isAtMarket ? headroomPpm : 0);
    }

    /** A purchase includes the taker fee, because a limit order can take too. */
    static long neededUnits(Instrument instrument, Side side, long ticks, long lots, long headroomPpm) {
        if (side == Side.SELL) {
            return Money.multiply(lots, instrument.unitsPerLot());
        }
        final long units = instrument.notionalUnits(ticks, lots);
        final long extraPpm = instrument.takerFeePpm() + headroomPpm;
        return units == Money.OVERFLOW || extraPpm == 0
                ? units
                : Money.multiplyDivide(units, Money.PPM + extraPpm, Money.PPM);
    }

    private static int spentAssetId(Instrument instrument, Side side) {
        return side == Side.BUY ? instrument.settleAssetId() : instrument.quantityAssetId();
    }
}
