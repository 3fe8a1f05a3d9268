package io.lockstep.simulation.positions;

import io.lockstep.simulation.stops.UserView;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.util.ArrayList;
import java.util.List;

/** A strategy's or the operator's part of a shard's position. */
record Owner(int shardId, int strategyId) {
    static Owner of(SyntheticOrder order) {
        return new Owner(order.shard().shardId(), order.strategyId());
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

    long lots(EngineState state) {
        return new ApiView(state)
                .positions(shardId).stream()
                        .filter(each -> each.owner() == strategyId)
                        .mapToLong(UserView.Position::lots)
                        .sum();
    }

    @Override
    public String toString() {
        return (strategyId == SyntheticOrder.NO_STRATEGY ? "the operator" : "strategy " + strategyId) + " on shard "
                + shardId;
    }
}
