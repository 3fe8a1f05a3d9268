package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Side;

/** The balance check below behaviour level 8, which ignores fees and other shards. */
final class LegacyFunds {
    private LegacyFunds() {}

    static long neededUnits(CheckedOrder order) {
        final Instrument instrument = order.shard().instrument();
        final long lots = order.shard().exposure().workingLots(order.side()) + order.additionalLots();
        return order.side() == Side.BUY
                ? instrument.notionalUnits(order.valuedTicks(), lots)
                : Money.multiply(lots, instrument.unitsPerLot());
    }
}
