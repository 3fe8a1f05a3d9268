package io.lockstep.edge.view;

import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Performance;
import io.lockstep.edge.store.HistoryStore;
import io.lockstep.events.Cursor;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Counts all closed trades by strategy, tag and asset, including those that the edge no longer retains. */
final class TradeTotals {
    private static final String TABLE = "trade-totals";

    /** A strategy can build its tags at run time, without end. */
    private static final int MAX_ROWS = 500;

    private record Key(String strategy, String tag, String asset) {}

    private record Row(Key key, long trades, long wins, long pnlUnits) {
        Row plus(Row other) {
            return new Row(key, trades + other.trades, wins + other.wins, pnlUnits + other.pnlUnits);
        }
    }

    /** @param last the last trade that the rows include */
    private record Stored(Cursor last, List<Row> rows) {}

    private final Map<Key, Row> rows = new LinkedHashMap<>();

    void add(TradeRecord trade) {
        if (trade.hasLaterLeg()) {
            return;
        }
        final Key own = new Key(trade.strategy(), Objects.requireNonNullElse(trade.tag(), ""), trade.asset());
        final Key key = rows.size() < MAX_ROWS || own.tag.isEmpty() || rows.containsKey(own)
                ? own
                : new Key(own.strategy, "(others)", own.asset);
        rows.merge(key, new Row(key, 1, trade.wholePnlUnits() > 0 ? 1 : 0, trade.wholePnlUnits()), Row::plus);
    }

    void clear() {
        rows.clear();
    }

    List<Performance.Outcome> all() {
        return rows.values().stream()
                .map(row -> new Performance.Outcome(
                        row.key.strategy,
                        row.key.tag,
                        row.key.asset,
                        row.trades,
                        row.wins,
                        Decimal.money(row.pnlUnits)))
                .sorted(Comparator.comparing(Performance.Outcome::strategy)
                        .thenComparing(Performance.Outcome::tag)
                        .thenComparing(Performance.Outcome::asset))
                .toList();
    }

    void save(HistoryStore store, EventLog<TradeRecord> closed) {
        store.write(TABLE, new Stored(closed.last(), List.copyOf(rows.values())));
    }

    /** Counts the retained trades again if an earlier release has written the store. */
    void restore(HistoryStore store, EventLog<TradeRecord> closed) {
        clear();
        store.find(TABLE, Stored.class)
                .filter(stored -> stored.last.equals(closed.last()))
                .ifPresentOrElse(
                        stored -> stored.rows.forEach(row -> rows.put(row.key, row)), () -> closed.forEach(this::add));
    }
}
