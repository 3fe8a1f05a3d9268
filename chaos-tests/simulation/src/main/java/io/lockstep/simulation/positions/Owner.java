package io.lockstep.simulation.positions;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The holder of a part of a shard's position: a portfolio strategy or bot, or else the operator with the tick strategies. */
record Owner(int shardId, int strategyId) {
    static Owner of(SyntheticOrder order) {
        final boolean hasLeg = order.shard().owners().find(order.strategyId()) != null;
        return new Owner(order.shard().shardId(), hasLeg ? order.strategyId() : SyntheticOrder.NO_STRATEGY);
    }

    static List<SyntheticOrder> openOrders(EngineState state) {
        final List<SyntheticOrder> open = new ArrayList<>();
        for (SyntheticOrder order = state.orders().firstOpen();
                order != null;
                order = state.orders().after(order)) {
            open.add(order);
        }
        return open;
    }

    /** Whether closing a signed quantity may need an order below the venue's minimum value, which it judges by an average price. */
    static boolean isBelowMinimum(Shard shard, long lots) {
        final boolean isExempt = !shard.instrument().kind().isSpot()
                && Long.signum(lots) * shard.position().lots() >= Math.abs(lots);
        return !isExempt
                && shard.instrument().notionalUnits(shard.book().bidTicks(), Math.abs(lots)) * 0.9
                        < shard.instrument().minNotionalUnits();
    }

    boolean isOperator() {
        return strategyId == SyntheticOrder.NO_STRATEGY;
    }

    long lots(EngineState state) {
        final Shard shard = state.shards().get(shardId);
        if (!isOperator()) {
            return Objects.requireNonNull(shard.owners().find(strategyId)).lots();
        }
        long units = shard.position().units();
        for (int id = 0; id < Traders.COUNT; id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            units -= leg == null ? 0 : leg.position().units();
        }
        return units / shard.instrument().unitsPerLot();
    }

    /** Whether monitoring reports that this position's stop cannot work. */
    boolean hasAlert(EngineState state) {
        for (OwnedPosition position :
                new Protection(state).positions(state.shards().get(shardId))) {
            if (position.strategyId() == strategyId && position.state().isUnprotected()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return (isOperator() ? "the operator" : "strategy " + strategyId) + " on shard " + shardId;
    }
}
