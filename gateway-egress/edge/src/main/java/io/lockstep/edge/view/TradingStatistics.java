package io.lockstep.edge.view;

import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.Statistics;
import io.lockstep.edge.store.HistoryStore;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts orders, fills, rejections and events since the edge began to read the log. Used only between two log entries. */
final class TradingStatistics {
    private static final class Counts {
        private long orders;
        private long filledOrders;
        private long fills;
        private long makerFills;
        private long volumeUnits;
    }

    private record Key(String strategy, String asset) {}

    private record CountsRow(Key key, long orders, long filledOrders, long fills, long makerFills, long volumeUnits) {}

    private record Row(
            long sinceNs, List<CountsRow> counts, Map<RejectReason, Long> rejections, Map<String, Long> events) {}

    private final Map<Key, Counts> byStrategy =
            new TreeMap<>(Comparator.comparing(Key::strategy).thenComparing(Key::asset));
    private final Map<RejectReason, Long> rejections = new EnumMap<>(RejectReason.class);
    private final Map<String, Long> events = new TreeMap<>();
    private long sinceNs;

    void reset(long nowNs) {
        byStrategy.clear();
        rejections.clear();
        events.clear();
        sinceNs = nowNs;
    }

    private Counts of(String strategy, Instrument instrument) {
        return byStrategy.computeIfAbsent(new Key(strategy, instrument.settleAsset()), key -> new Counts());
    }

    void onOrder(String strategy, Instrument instrument) {
        of(strategy, instrument).orders++;
    }

    /** An order ended that was filled wholly or partly. */
    void onFilledOrder(String strategy, Instrument instrument) {
        of(strategy, instrument).filledOrders++;
    }

    void onFill(String strategy, Instrument instrument, long priceTicks, long lots, boolean isMaker) {
        final Counts counts = of(strategy, instrument);
        counts.fills++;
        counts.makerFills += isMaker ? 1 : 0;
        counts.volumeUnits += Math.abs(instrument.valueUnits(priceTicks, lots * instrument.unitsPerLot()));
    }

    void onRejection(RejectReason reason) {
        rejections.merge(reason, 1L, Long::sum);
    }

    void onEvent(String type, long nowNs) {
        sinceNs = sinceNs == 0 ? nowNs : sinceNs;
        events.merge(type, 1L, Long::sum);
    }

    Statistics counts() {
        final Statistics all =
                new Statistics(Json.time(sinceNs), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        byStrategy.forEach((key, n) -> all.strategies()
                .add(new Statistics.Activity(
                        key.strategy(),
                        n.orders,
                        n.filledOrders,
                        n.fills,
                        n.makerFills,
                        Decimal.money(n.volumeUnits),
                        key.asset())));
        rejections.forEach(
                (reason, n) -> all.refused().add(new Statistics.RejectionCount(reason, reason.meaning(), n)));
        events.forEach((type, n) -> all.events().add(new Statistics.EventCount(type, n)));
        return all;
    }

    void save(HistoryStore store) {
        final List<CountsRow> counts = new ArrayList<>();
        byStrategy.forEach((key, n) ->
                counts.add(new CountsRow(key, n.orders, n.filledOrders, n.fills, n.makerFills, n.volumeUnits)));
        store.write("statistics", new Row(sinceNs, counts, rejections, events));
    }

    void restore(HistoryStore store) {
        final Row row = store.read("statistics", Row.class);
        reset(row.sinceNs);
        rejections.putAll(row.rejections);
        events.putAll(row.events);
        for (final CountsRow each : row.counts) {
            final Counts counts = new Counts();
            counts.orders = each.orders;
            counts.filledOrders = each.filledOrders;
            counts.fills = each.fills;
            counts.makerFills = each.makerFills;
            counts.volumeUnits = each.volumeUnits;
            byStrategy.put(each.key, counts);
        }
    }
}
