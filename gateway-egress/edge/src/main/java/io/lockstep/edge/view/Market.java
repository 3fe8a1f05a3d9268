package io.lockstep.edge.view;

import io.lockstep.edge.store.HistoryStore;
import io.lockstep.events.MarketTrade;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The candles and volumes of the traded instruments. */
public final class Market {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String PRICES = "prices-";
    private static final String VOLUMES = "volumes-";

    private static final class Watched {
        private final Book book;
        private final Bars bars;
        private long last;

        private Watched(Book book, Bars bars) {
            this.book = book;
            this.bars = bars;
        }
    }

    private final Map<Integer, Bars> byInstrument = new ConcurrentHashMap<>();
    private final Map<Integer, Volumes> volumes = new ConcurrentHashMap<>();

    private List<Watched> watched = List.of();
    private long secondNs;

    /** Samples the prices, in ticks, after a log entry. */
    void onApplied(EngineState state) {
        final long nowNs = state.clock().nowNs();
        final boolean isNewSecond = nowNs - secondNs >= SECOND_NS;
        if (isNewSecond) {
            secondNs = nowNs - nowNs % SECOND_NS;
            watched = watched(state);
        }
        for (final Watched each : watched) {
            final long ticks = price(each.book);
            if (ticks > 0 && (ticks != each.last || isNewSecond)) {
                each.last = ticks;
                each.bars.onValue(nowNs, ticks);
            }
        }
    }

    /** The last trade's price, or the mid price before the first trade. */
    private static long price(Book book) {
        return book.lastTradeTicks() > 0 ? book.lastTradeTicks() : book.twiceMidTicks() / 2;
    }

    private List<Watched> watched(EngineState state) {
        final Map<Integer, Watched> traded = new TreeMap<>();
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null && !IdleShards.isDormant(shard)) {
                final int instrumentId = shard.instrument().instrumentId();
                traded.computeIfAbsent(
                        instrumentId,
                        i -> new Watched(shard.book(), byInstrument.computeIfAbsent(i, key -> new Bars())));
            }
        }
        if (traded.size() < byInstrument.size()) {
            byInstrument
                    .entrySet()
                    .removeIf(each -> !traded.containsKey(each.getKey())
                            && each.getValue().isObsolete(secondNs));
            volumes.keySet().retainAll(byInstrument.keySet());
        }
        return new ArrayList<>(traded.values());
    }

    /** Null for an instrument that no shard trades. */
    public @Nullable Bars bars(int instrumentId) {
        return byInstrument.get(instrumentId);
    }

    /** Counts the public trades of traded instruments. The engine does not keep their quantities. */
    void onTrade(EngineState state, MarketTrade trade) {
        final int id = trade.instrument().id();
        final Book book = state.books().find(id);
        if (book != null && byInstrument.containsKey(id)) {
            volumes(id).onTrade(trade.timeNs(), EngineUnits.lots(book.instrument(), trade.quantity()));
        }
    }

    public Volumes volumes(int instrumentId) {
        return volumes.computeIfAbsent(instrumentId, id -> new Volumes());
    }

    void save(HistoryStore store) {
        byInstrument.forEach((id, bars) -> {
            bars.save(store.table(PRICES + id, long[][].class));
            volumes(id).save(store.table(VOLUMES + id, long[][].class));
        });
        for (final String id : store.tables(PRICES)) {
            if (!byInstrument.containsKey(Integer.valueOf(id))) {
                store.drop(PRICES + id);
                store.drop(VOLUMES + id);
            }
        }
    }

    void restore(HistoryStore store) {
        for (final String id : store.tables(PRICES)) {
            byInstrument
                    .computeIfAbsent(Integer.valueOf(id), _ -> new Bars())
                    .restore(store.table(PRICES + id, long[][].class));
            volumes(Integer.parseInt(id)).restore(store.table(VOLUMES + id, long[][].class));
        }
    }
}
