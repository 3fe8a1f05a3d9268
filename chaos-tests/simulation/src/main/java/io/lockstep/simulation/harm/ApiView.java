package io.lockstep.simulation.harm;

import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.simulation.stops.UserView;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the fields that the API publishes in order events, in the list of positions and in alerts, and whether an order is being cancelled. */
public record ApiView(EngineState state) implements UserView {
    @Override
    public Terms order(long orderId) {
        final SyntheticOrder order = Objects.requireNonNull(state.orders().find(orderId));
        return new Terms(
                OrderType.valueOf(order.terms().type().name()),
                TriggerBy.valueOf(order.terms().triggerBy().name()),
                order.terms().triggerTicks(),
                order.terms().isReduceOnly(),
                order.parentId(),
                order.partnerId(),
                order.ownerId(),
                order.role().reduces() || order.terms().isReduceOnly(),
                order.purpose().extraLots(),
                order.leavesLots());
    }

    @Override
    public List<UserView.Position> positions(int shardId) {
        final Shard shard = state.shards().find(shardId);
        return shard == null
                ? List.of()
                : Stream.of(new Protection(state).positions(shard))
                        .map(each -> new UserView.Position(
                                each.strategyId(),
                                each.lots(),
                                each.stopTicks(),
                                each.state().name(),
                                each.state().isUnprotected() || each.backstop().state() == BackstopState.FAILING))
                        .toList();
    }

    @Override
    public boolean trades(int strategyId, int shardId) {
        final StrategySlot slot = state.strategies().find(strategyId);
        return slot != null && slot.trades(state.shards().get(shardId));
    }

    @Override
    public boolean hasAlert(int shardId) {
        return Stream.of(new Protection(state).monitored())
                .anyMatch(each -> each.shardId() == shardId && each.state().isUnprotected());
    }

    @Override
    public int level() {
        return state.levels().current();
    }

    @Override
    public String asset(int assetId) {
        return state.assets().name(assetId);
    }

    @Override
    public boolean isOpen(long orderId) {
        return state.orders().findOpen(orderId) != null;
    }

    @Override
    public boolean isToBeCancelled(long orderId) {
        final SyntheticOrder order = state.orders().findOpen(orderId);
        return order != null && order.goal() == SyntheticOrder.Goal.CANCEL;
    }

    @Override
    public boolean isWalletKnown(int shardId) {
        final Shard shard = state.shards().find(shardId);
        return shard != null && shard.accounts().isHeldKnown();
    }
}
