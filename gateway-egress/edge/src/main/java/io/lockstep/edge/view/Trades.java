package io.lockstep.edge.view;

import io.lockstep.edge.model.OpenTrade;
import io.lockstep.edge.model.OpenTrades;
import io.lockstep.events.Event;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The open trades and the latest closed ones. Queries must run between two log entries. */
public final class Trades {
    private static final int MAX_CLOSED = 100_000;

    private record Holder(int shardId, int ownerId) {}

    private final Map<Integer, ShardTrades> shards = new HashMap<>();
    private final EventLog<TradeRecord> closed = new EventLog<>(MAX_CLOSED);
    private long position;
    private @Nullable Fill fill;

    void onStart(EventContext context) {
        shards.clear();
        closed.reset(context.position());
        Section.all(context.state().shards())
                .forEach(shard -> of(context.state(), shard.shardId()).carryIn());
    }

    /** To be called during the entry, while the engine's state still shows why an order was sent. A fill precedes its position. */
    void onEvent(EngineState state, Event event) {
        if (event instanceof Fill next) {
            fill = next;
        } else if (event instanceof PositionUpdated updated) {
            position = event.position();
            of(state, updated.shard().id()).onBooking(fill != null && fill.position() == position ? fill : null);
            fill = null; // a write-off can follow in the same entry
        }
    }

    private ShardTrades of(EngineState state, int shardId) {
        return shards.computeIfAbsent(
                shardId, id -> new ShardTrades(state, state.shards().get(id), trade -> closed.append(position, trade)));
    }

    public EventLog<TradeRecord> closed() {
        return closed;
    }

    /** Ordered by shard and owner. */
    public List<OpenTrade> open(EngineState state) {
        return withRisk(state).open();
    }

    OpenTrades withRisk(EngineState state) {
        final Map<Holder, List<SyntheticOrder>> orders = new HashMap<>();
        for (SyntheticOrder order = state.orders().firstOpen();
                order != null;
                order = state.orders().after(order)) {
            orders.computeIfAbsent(
                            new Holder(order.shard().shardId(), Protection.ownerOf(order)), _ -> new ArrayList<>())
                    .add(order);
        }
        final List<TradeRisk> trades = Stream.of(new Protection(state).stops())
                .map(held -> new TradeRisk(
                        state.shards().get(held.shardId()),
                        held,
                        of(state, held.shardId()).of(held.strategyId()),
                        orders.getOrDefault(new Holder(held.shardId(), held.strategyId()), List.of())))
                .toList();
        final Names names = new Names(state);
        return new OpenTrades(
                trades.stream().map(trade -> trade.describe(names)).toList(), TradeRisk.totals(trades));
    }
}
