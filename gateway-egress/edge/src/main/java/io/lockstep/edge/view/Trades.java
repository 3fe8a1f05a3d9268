package io.lockstep.edge.view;

import io.lockstep.edge.model.OpenTrade;
import io.lockstep.edge.model.OpenTrades;
import io.lockstep.edge.store.HistoryStore;
import io.lockstep.edge.store.Table;
import io.lockstep.events.Event;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The open trades and the latest closed ones. Queries must run between two log entries. */
public final class Trades {
    private static final int MAX_CLOSED = 100_000;
    private static final int MAX_STORED = 1_000_000;

    private record Holder(int shardId, int ownerId) {}

    private record OpenRow(Holder holder, TradeRecord.Row trade) {}

    private final Map<Integer, ShardTrades> shards = new HashMap<>();
    private final EventLog<TradeRecord> closed = new EventLog<>(MAX_CLOSED, MAX_STORED);
    /** For stored trades, which are read while the engine runs. */
    private final Map<Integer, Instrument> instruments = new ConcurrentHashMap<>();

    private final TradeTotals totals = new TradeTotals();
    private long position;
    private @Nullable Fill fill;

    void onStart(EventContext context) {
        shards.clear();
        totals.clear();
        closed.reset(context.position());
        Section.all(context.state().shards())
                .forEach(shard -> of(context.state(), shard.shardId()).carryIn());
        Section.all(context.state().shards()).forEach(shard -> joinHedges(context.state(), shard));
    }

    /** To be called during the entry, while the engine's state still shows why an order was sent. A fill precedes its position. */
    void onEvent(EngineState state, Event event) {
        if (event instanceof Fill next) {
            fill = next;
        } else if (event instanceof PositionUpdated updated) {
            position = event.position();
            of(state, updated.shard().id()).onBooking(fill != null && fill.position() == position ? fill : null);
            joinHedges(state, state.shards().get(updated.shard().id()));
            fill = null; // a write-off can follow in the same entry
        }
    }

    /** A hedged trade's id comes from its first leg, so a replay of the log gives the same one. */
    private void joinHedges(EngineState state, Shard shard) {
        of(state, shard.shardId()).open().forEach((ownerId, trade) -> {
            final HedgedPosition hedge = shard.owners().hedge(ownerId);
            if (hedge != null) {
                final Shard other = (hedge.first().shard() == shard ? hedge.second() : hedge.first()).shard();
                trade.joinHedge(
                        of(state, other.shardId()).open().get(ownerId),
                        (trade.entry().timeNs() * 31 + shard.shardId() + 1) * 31 + ownerId);
            }
        });
    }

    private void onClosed(TradeRecord trade) {
        if (trade.hedgedTrade() != null) {
            shards.values().stream()
                    .flatMap(each -> each.open().values().stream())
                    .filter(trade::isLegOfSameTrade)
                    .findFirst()
                    .ifPresent(trade::passResultTo);
        }
        closed.append(position, trade);
        totals.add(trade);
    }

    private ShardTrades of(EngineState state, int shardId) {
        return shards.computeIfAbsent(shardId, id -> {
            final Shard shard = state.shards().get(id);
            instruments.put(shard.instrument().instrumentId(), shard.instrument());
            return new ShardTrades(state, shard, this::onClosed);
        });
    }

    public EventLog<TradeRecord> closed() {
        return closed;
    }

    TradeTotals totals() {
        return totals;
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
                            new Holder(order.shard().shardId(), OwnerStops.ownerOf(order)), _ -> new ArrayList<>())
                    .add(order);
        }
        // A position can become hedged without a fill, and a store of an earlier release has no hedged trades.
        HedgeFigures.positions(state).forEach(each -> {
            joinHedges(state, each.first().shard());
            joinHedges(state, each.second().shard());
        });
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

    void save(HistoryStore store) {
        final List<OpenRow> rows = new ArrayList<>();
        shards.forEach((shardId, trades) -> trades.open()
                .forEach((ownerId, trade) -> rows.add(new OpenRow(new Holder(shardId, ownerId), trade.row()))));
        store.write("open-trades", rows);
        store.write("closed-trades-extent", closed.save(closedRows(store)));
        totals.save(store, closed);
    }

    void restore(HistoryStore store, EngineState state) {
        final OpenRow[] rows = store.read("open-trades", OpenRow[].class);
        shards.values().forEach(trades -> trades.open().clear());
        for (final OpenRow row : rows) {
            of(state, row.holder.shardId).open().put(row.holder.ownerId, trade(row.trade));
        }
        closed.restore(closedRows(store), store.read("closed-trades-extent", EventLog.Extent.class));
        totals.restore(store, closed);
    }

    private Table<EventLog.Event<TradeRecord>> closedRows(HistoryStore store) {
        return store.<EventLog.Event<TradeRecord.Row>>table(
                        "closed-trades", EventLog.Event.class, TradeRecord.Row.class)
                .as(
                        row -> new EventLog.Event<>(row.at(), row.before(), trade(row.data())),
                        event -> new EventLog.Event<>(
                                event.at(), event.before(), event.data().row()));
    }

    private TradeRecord trade(TradeRecord.Row row) {
        return new TradeRecord(row, Objects.requireNonNull(instruments.get(row.instrumentId())));
    }
}
