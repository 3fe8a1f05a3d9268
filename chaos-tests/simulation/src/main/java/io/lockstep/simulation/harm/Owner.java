package io.lockstep.simulation.harm;

import io.lockstep.simulation.stops.UserView;
import io.lockstep.simulation.world.Markets;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeLeg;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A strategy's or the operator's part of a shard's position. */
public record Owner(int shardId, int strategyId) {
    public static Owner of(SyntheticOrder order) {
        return new Owner(order.shard().shardId(), order.strategyId());
    }

    static Owner of(HedgedPosition position, HedgeLeg leg) {
        return new Owner(leg.shard().shardId(), position.ownerId());
    }

    Shard shard(EngineState state) {
        return state.shards().get(shardId);
    }

    @Nullable
    HedgedPosition hedge(EngineState state) {
        return shard(state).owners().hedge(strategyId);
    }

    /** This position and, if it is hedged, the other leg. */
    List<Owner> trade(EngineState state) {
        final HedgedPosition hedge = hedge(state);
        return hedge == null ? List.of(this) : List.of(of(hedge, hedge.first()), of(hedge, hedge.second()));
    }

    /** The open orders that trade this position. */
    Stream<SyntheticOrder> orders(EngineState state) {
        return Stream.iterate(shard(state).orders().first(), Objects::nonNull, SyntheticOrder::nextInShard)
                .filter(each -> each.ownerId() == strategyId);
    }

    public static List<SyntheticOrder> openOrders(EngineState state) {
        final List<SyntheticOrder> open = new ArrayList<>();
        for (SyntheticOrder order = state.orders().firstOpen();
                order != null;
                order = state.orders().after(order)) {
            open.add(order);
        }
        return open;
    }

    public boolean isOperator() {
        return strategyId == SyntheticOrder.NO_STRATEGY;
    }

    /** @param kind a scope's kind, in the enum of the engine or of a schema */
    public boolean isIn(Enum<?> kind, int id, Markets markets) {
        return switch (kind.name()) {
            case "ACCOUNT" -> id == markets.get(shardId).accountId();
            case "STRATEGY" -> id == strategyId;
            case "SHARD" -> id == shardId;
            default -> true;
        };
    }

    public long lots(EngineState state) {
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
