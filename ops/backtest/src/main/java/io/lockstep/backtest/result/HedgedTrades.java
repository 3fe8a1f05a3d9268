package io.lockstep.backtest.result;

import io.lockstep.archivetools.metrics.Fill;
import io.lockstep.archivetools.metrics.TradeStats;
import io.lockstep.archivetools.metrics.Trades;
import io.lockstep.backtest.result.HedgedTrade.Totals;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.NetPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The hedged trades of a backtest. All are counted, and by default the first {@link Trades#KEPT} are stored. */
public final class HedgedTrades {
    /** The sums of one owner's trades on two legs, including the open one. */
    public static final class Group {
        private final HedgeFigures names;
        private final TradeStats closed = new TradeStats();
        private Totals totals = Totals.ZERO;
        private long longestUnhedgedNs;
        private double liquidationDistance = Double.POSITIVE_INFINITY;

        private Group(HedgeFigures names) {
            this.names = names;
        }

        public HedgeFigures names() {
            return names;
        }

        public TradeStats closed() {
            return closed;
        }

        public Totals totals() {
            return totals;
        }

        public long longestUnhedgedNs() {
            return longestUnhedgedNs;
        }

        /** The smallest; infinite if none was known. */
        public double liquidationDistance() {
            return liquidationDistance;
        }
    }

    private final EngineState engine;
    private final Valuation valuation;
    private final Map<HedgedPosition, HedgeTracker> trackers = new LinkedHashMap<>();
    private final Map<List<String>, Group> groups = new LinkedHashMap<>();
    private final List<HedgedTrade> kept = new ArrayList<>();
    private final GuardReport guard = new GuardReport();
    private int limit = Trades.KEPT;
    private long count;
    private List<NetPosition> netPositions = List.of();

    HedgedTrades(EngineState engine, Valuation valuation) {
        this.engine = engine;
        this.valuation = valuation;
    }

    void keepAll() {
        limit = Integer.MAX_VALUE;
    }

    /** A position can close and open again between two samples, but not without an order. */
    void onOrderSent(Shard shard) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final HedgedPosition position = owner.hedge();
            if (position != null && !trackers.containsKey(position)) {
                trackers.put(position, new HedgeTracker(engine, valuation, position, trade -> add(position, trade)));
            }
        }
        review();
    }

    void onFill(Fill fill, long openGapTicks) {
        if (!trackers.isEmpty()) {
            trackers.values().forEach(tracker -> tracker.onFill(fill, openGapTicks));
        }
    }

    void review() {
        if (trackers.isEmpty()) {
            return;
        }
        for (final HedgeTracker tracker : trackers.values()) {
            tracker.review();
            if (tracker.isReleased()) {
                tracker.finish();
            }
        }
        trackers.values().removeIf(HedgeTracker::isReleased);
    }

    void finish() {
        trackers.values().forEach(HedgeTracker::finish);
        kept.sort(Comparator.comparingLong(HedgedTrade::entryNs));
        netPositions = NetPosition.of(engine);
    }

    private void add(HedgedPosition position, HedgedTrade trade) {
        final HedgeFigures names = trade.entry();
        final Group group = groups.computeIfAbsent(
                List.of(names.owner(), names.first().shard(), names.second().shard()), _ -> new Group(names));
        group.totals = group.totals.plus(trade.totals(), units -> units);
        group.longestUnhedgedNs = Math.max(group.longestUnhedgedNs, position.longestUnhedgedNs());
        if (trade.liquidationDistance() < group.liquidationDistance) {
            group.liquidationDistance = trade.liquidationDistance();
        }
        if (!trade.isOpen()) {
            group.closed.add(trade.totals().profitUnits(), trade.exitNs() - trade.entryNs());
        }
        guard.add(trade);
        if (count++ < limit) {
            kept.add(trade);
        }
    }

    public GuardReport guard() {
        return guard;
    }

    long count() {
        return count;
    }

    public List<Group> groups() {
        return List.copyOf(groups.values());
    }

    /** In order of entry. */
    public List<HedgedTrade> all() {
        return kept;
    }

    /** For JSON and HTML. */
    public List<HedgedTrade> listed() {
        return kept.subList(0, Math.min(kept.size(), Trades.KEPT));
    }

    /** At the end of the test. */
    public List<NetPosition> netPositions() {
        return netPositions;
    }
}
