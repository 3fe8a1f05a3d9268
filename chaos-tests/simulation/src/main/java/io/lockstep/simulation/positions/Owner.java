package io.lockstep.simulation.positions;

import io.lockstep.simulation.stops.UserView;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A strategy's or the operator's part of a shard's position. */
record Owner(int shardId, int strategyId) {
    static final List<Owner> ALL = IntStream.range(0, TradedWorld.SHARDS)
            .boxed()
            .flatMap(shardId -> IntStream.concat(
                            IntStream.range(0, Traders.COUNT), IntStream.of(SyntheticOrder.NO_STRATEGY))
                    .mapToObj(id -> new Owner(shardId, id)))
            .toList();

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

    boolean isOperator() {
        return strategyId == SyntheticOrder.NO_STRATEGY;
    }

    /** @param kind a scope's kind, in the enum of the engine or of a schema */
    boolean isIn(Enum<?> kind, int id) {
        return switch (kind.name()) {
            case "ACCOUNT" -> id == TradedWorld.account(shardId);
            case "STRATEGY" -> id == strategyId;
            case "SHARD" -> id == shardId;
            default -> true;
        };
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
