package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.bot.BotKind;
import io.lockstep.statemachine.engine.deployment.Deployment;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Leases;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.jspecify.annotations.Nullable;

/**
 * Retires shards and strategies. Each keeps its id, name and ledger accounts, because client order ids, the log and every store
 * outside the cell refer to them. A new definition revives it.
 */
public final class Retirements {
    private final EngineState state;
    private final StrategyRuntime strategies;
    private final Leases leases;

    Retirements(EngineState state, Leases leases, StrategyRuntime strategies) {
        this.strategies = strategies;
        this.state = state;
        this.leases = leases;
    }

    public RejectReason retire(Scope kind, int id) {
        if (kind == Scope.SHARD) {
            final Shard shard = state.shards().find(id);
            return shard == null ? RejectReason.UNKNOWN_SHARD : retire(shard);
        } else if (kind == Scope.STRATEGY) {
            final StrategySlot slot = state.strategies().find(id);
            return slot == null ? RejectReason.UNKNOWN_STRATEGY : retire(slot);
        }
        return RejectReason.INVALID_VALUE;
    }

    public RejectReason retire(Shard shard) {
        if (shard.isRetired()) {
            return RejectReason.NONE;
        } else if (!IdleShards.isIdle(shard) || isTraded(shard)) {
            return RejectReason.IN_USE;
        }
        restore(shard, false);
        return RejectReason.NONE;
    }

    /** Also removes the deployment of a stopped bot. */
    public RejectReason retire(StrategySlot slot) {
        if (slot.isRetired()) {
            return RejectReason.NONE;
        }
        final Deployment deployment =
                BotKind.isBot(slot.kind()) ? state.deployments().find(slot.name()) : null;
        if (!slot.isStopped() || (deployment != null && deployment.isStarted()) || !isIdle(slot)) {
            return RejectReason.IN_USE;
        }
        if (deployment != null) {
            state.deployments().remove(slot.name());
        }
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null && shard.owners().includes(slot.strategyId())) {
                shard.owners().get(slot.strategyId()).setLeverage(MarginMode.CROSS, 0);
                strategies.hedges().release(slot.strategyId(), shard);
            }
        }
        strategies.retire(slot);
        state.valuation().sums().invalidate();
        return RejectReason.NONE;
    }

    /** Marks a shard as retired without a check: for snapshots. */
    public void restore(Shard shard, boolean isWithheld) {
        shard.setRetired(true);
        shard.setWithheld(isWithheld);
        state.limits().countRetired(Limit.SHARDS, 1);
    }

    /** Does nothing unless the shard is retired. */
    void revive(Shard shard) {
        if (shard.isRetired()) {
            shard.setRetired(false);
            state.limits().countRetired(Limit.SHARDS, -1);
        }
        if (shard.isWithheld()) {
            shard.setWithheld(false);
            shard.account().bookmark().onShardAdded(shard, state.clock().wallNs());
            leases.tellShard(shard.shardId());
        }
    }

    private boolean isTraded(Shard shard) {
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && slot.trades(shard)) {
                return true;
            }
        }
        return false;
    }

    private boolean isIdle(StrategySlot slot) {
        final int strategyId = slot.strategyId();
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null
                    && (IdleShards.isPosition(shard, shard.owners().units(strategyId))
                            || hasOrderOf(strategyId, shard.backstops().first()))) {
                return false;
            }
        }
        return !hasOrderOf(strategyId, state.orders().firstOpen());
    }

    private boolean hasOrderOf(int strategyId, @Nullable SyntheticOrder first) {
        for (SyntheticOrder order = first; order != null; order = state.orders().after(order)) {
            if (order.strategyId() == strategyId || order.ownerId() == strategyId) {
                return true;
            }
        }
        return false;
    }
}
