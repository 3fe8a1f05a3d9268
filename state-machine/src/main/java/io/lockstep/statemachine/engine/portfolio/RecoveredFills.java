package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** Finds the owner of a fill whose order or attempt the log has lost. */
public final class RecoveredFills {
    private final SyntheticOrders orders;
    private final StrategyRuntime strategies;
    private final Levels levels;

    public RecoveredFills(SyntheticOrders orders, StrategyRuntime strategies, Levels levels) {
        this.orders = orders;
        this.strategies = strategies;
        this.levels = levels;
    }

    /**
     * Returns the strategy of a fill that matches no attempt. If that cannot be known, the position becomes unowned: even a shard's only
     * portfolio strategy must not get what an operator may have bought.
     */
    public int attribute(Shard shard, ExecutionReport fill, long sharedBefore) {
        if (fill.orderId() == 0 || fill.fillOrigin() != FillOrigin.ORDER || !levels.has(Behaviour.RECOVERED_OWNERS)) {
            return SyntheticOrder.NO_STRATEGY;
        }
        final ShardOwners owners = shard.owners();
        final SyntheticOrder order = orders.find(fill.orderId());
        // After an unowned fill, the lost log may have resized the order beyond the position that its strategy has
        // here.
        if (order != null
                && order.shard() == shard
                && order.side() == fill.side()
                && owners.find(order.strategyId()) != null
                && !owners.unowned().exists()) {
            return order.strategyId();
        }
        if (!hasOnlyIncludedStrategies(shard)) {
            owners.unowned().add(owners, sharedBefore, fill.side().sign() * fill.quantityLots(), fill.priceTicks());
        }
        return SyntheticOrder.NO_STRATEGY;
    }

    /** Strategies run briefly before a restored cell halts, and can be given the id of another strategy's lost order. */
    public void checkReusedId(Shard shard, ExecutionReport fill) {
        if (fill.orderId() < orders.firstSafeId()
                && fill.orderId() >= shard.account().firstUnconfirmedOrderId()
                && shard.owners().count() > 1
                && orders.find(fill.orderId()) != null
                && levels.has(Behaviour.RECOVERED_OWNERS)) {
            final UnownedPosition unowned = shard.owners().unowned();
            unowned.set(UnownedPosition.Extent.ALL_PARTS, unowned.exists() ? unowned.priceTicks() : fill.priceTicks());
        }
    }

    /** These trade the shard's whole position, so every fill is theirs. A shard without strategies may have lost a definition. */
    private boolean hasOnlyIncludedStrategies(Shard shard) {
        boolean hasAny = false;
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            if (slot != null && slot.trades(shard)) {
                if (!Strategies.isIncluded(slot.kind())) {
                    return false;
                }
                hasAny = true;
            }
        }
        return hasAny;
    }
}
