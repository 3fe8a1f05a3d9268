package io.lockstep.events.decode;

import io.lockstep.events.InstrumentRef;
import io.lockstep.events.ScopeRef;
import io.lockstep.events.ShardRef;
import io.lockstep.events.StrategyRef;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.wire.Names;
import org.jspecify.annotations.Nullable;

/** Looks up the names behind ids in an engine's state. Instruments, shards and assets are never redefined, so they are cached. */
final class Directory {
    private final EngineState state;
    private final Names names;
    private final Slots<InstrumentRef> instruments = new Slots<>();
    private final Slots<ShardRef> shards = new Slots<>();
    private final Slots<String> assets = new Slots<>();

    Directory(EngineState state) {
        this.state = state;
        names = new Names(state);
    }

    EngineState state() {
        return state;
    }

    Names names() {
        return names;
    }

    Instrument instrumentOf(int shardId) {
        return state.shards().get(shardId).instrument();
    }

    InstrumentRef instrument(Instrument instrument) {
        final int id = instrument.instrumentId();
        if (instruments.find(id) == null) {
            instruments.put(
                    id,
                    new InstrumentRef(
                            id,
                            names.instrument(id),
                            instrument.symbol(),
                            instrument.venue(),
                            instrument.baseAsset(),
                            instrument.quoteAsset(),
                            instrument.settleAsset()));
        }
        return instruments.get(id);
    }

    ShardRef shard(int id) {
        if (shards.find(id) == null) {
            final Shard shard = state.shards().get(id);
            shards.put(
                    id, new ShardRef(id, names.shard(id), shard.account().accountId(), instrument(shard.instrument())));
        }
        return shards.get(id);
    }

    @Nullable
    ShardRef optionalShard(int id) {
        return state.shards().find(id) == null ? null : shard(id);
    }

    StrategyRef strategy(int id) {
        return new StrategyRef(id, names.strategy(id));
    }

    @Nullable
    StrategyRef optionalStrategy(int id) {
        return id == SyntheticOrder.NO_STRATEGY ? null : strategy(id);
    }

    @Nullable
    StrategyRef strategyOfOrder(long orderId) {
        final SyntheticOrder order = state.orders().find(orderId);
        return order == null ? null : optionalStrategy(order.strategyId());
    }

    @Nullable
    ExitKind exitOfOrder(long orderId) {
        final SyntheticOrder order = state.orders().find(orderId);
        return order == null ? null : ExitKind.of(order);
    }

    ScopeRef scope(Scope kind, int id) {
        return new ScopeRef(kind, id, names.scope(kind.name(), id));
    }

    String asset(int id) {
        if (id >= state.assets().end()) {
            return names.asset(id);
        }
        if (assets.find(id) == null) {
            assets.put(id, names.asset(id));
        }
        return assets.get(id);
    }
}
