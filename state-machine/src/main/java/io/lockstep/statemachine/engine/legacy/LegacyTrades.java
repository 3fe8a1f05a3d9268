package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.BackstopAgenda;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.Trade;
import org.jspecify.annotations.Nullable;

/** Attributes trades to portfolios, and ends the exits of the shared part. */
final class LegacyTrades implements ExitPolicy.Trades {
    private final SyntheticOrders orders;
    private final Levels levels;
    private final BackstopAgenda backstops;
    private final RecoveredFills recovered;
    private final OrderLists lists;
    private final Outputs out;

    // The lots before the trade that is being applied.
    private long netBefore;
    private long sharedBefore;

    LegacyTrades(ExitParts parts, OrderLists lists) {
        final EngineState state = parts.state();
        orders = state.orders();
        levels = state.levels();
        backstops = parts.desk().backstopAgenda();
        recovered = new RecoveredFills(orders, state.strategies(), state.recovery(), state.valuation(), levels);
        this.lists = lists;
        out = parts.out();
    }

    private void begin(Shard shard, long unitsBefore) {
        final long unitsPerLot = shard.instrument().unitsPerLot();
        netBefore = unitsBefore / unitsPerLot;
        sharedBefore = (shard.owners().sharedUnits(shard) - shard.position().units() + unitsBefore) / unitsPerLot;
    }

    @Override
    public void attribute(Shard shard, @Nullable SyntheticOrder order, ExecutionReport fill, Trade trade) {
        begin(shard, trade.unitsBefore());
        recovered.checkReusedId(shard, fill);
        final long units = shard.position().units() - trade.unitsBefore();
        final int ownerId = order == null
                ? recovered.attribute(shard, fill, sharedBefore, units, trade.feeUnits(), trade.feeAssetId())
                : order.strategyId();
        SharedPart.onTrade(
                shard,
                ownerId,
                fill.priceTicks(),
                trade.unitsBefore(),
                trade.feeUnits(),
                levels.has(Behaviour.PROTECTED_POSITIONS) ? order : null);
    }

    @Override
    public void afterFill(Shard shard) {
        trimReduceOnly(shard);
        endExits(shard, netBefore, sharedBefore);
    }

    @Override
    public void onCorrection(Shard shard, long priceTicks, long unitsBefore) {
        begin(shard, unitsBefore);
        SharedPart.onTrade(shard, SyntheticOrder.NO_STRATEGY, priceTicks, unitsBefore, 0, null);
        out.positionChanged(shard);
        endExits(shard, netBefore, sharedBefore);
    }

    void endExits(Shard shard, long netLotsBefore, long sharedLotsBefore) {
        lists.exits.onTrade(shard, netLotsBefore, sharedLotsBefore);
        backstops.onTrade(shard);
    }

    /** The position became smaller: reduce-only orders that ask for more than there is to close, the youngest first. */
    private void trimReduceOnly(Shard shard) {
        if (shard.reduceOnlyOrders() == 0) {
            return;
        }
        long closable = Math.abs(shard.position().lots());
        SyntheticOrder order = orders.firstOpen();
        while (order != null) {
            final SyntheticOrder next = orders.after(order);
            if (order.shard() == shard && order.terms().isReduceOnly() && order.reservedLots() > 0) {
                final long offsetLots = lists.exits.offsetLots(order);
                final boolean closes =
                        order.terms().side().sign() * shard.position().lots() < 0;
                lists.exits.trim(order, Math.max(offsetLots, closes ? closable : 0));
                closable -= offsetLots > 0 ? 0 : Math.min(closable, order.claimedLots());
            }
            order = next != null && next.isEnded() ? orders.firstOpen() : next;
        }
    }

    @Override
    public void onFill(SyntheticOrder order, long lots) {
        lists.onFill(order, lots);
    }
}
