package io.lockstep.archivetools.metrics;

import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.portfolio.Owner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Groups fills into trades. The amounts come from the ledger, so the trades add up exactly to the realised PnL. All trades are
 * counted, but by default only the first {@link #KEPT} are stored, so that memory does not grow with the data.
 */
public final class Trades {
    public static final int KEPT = 5_000;

    /** By shard. A closed trade stays here until the next one opens, because its funding can be booked late. */
    private final Map<Integer, OpenTrade> latest = new TreeMap<>();

    private final List<Trade> kept = new ArrayList<>();
    private final TradeStats total = new TradeStats();
    private final WholeTrades whole = new WholeTrades();
    private final Map<Integer, TradeStats> byShard = new HashMap<>();
    private final Map<ExitType, TradeStats> byExit = new EnumMap<>(ExitType.class);
    private int limit = KEPT;
    private final Marks marks;
    private final Days days;
    private final Consumer<Trade> sink;

    /** @param sink receives each closed trade */
    public Trades(Marks marks, Days days, Consumer<Trade> sink) {
        this.marks = marks;
        this.days = days;
        this.sink = sink;
    }

    /** A fill that reverses the position closes one trade and opens the next; they share its fee by quantity. */
    public void onFill(Fill fill) {
        final long lots = Math.abs(fill.lots());
        final OpenTrade trade = latest.get(fill.shardId());
        long closing = 0;
        long closingFees = 0;
        if (trade != null && !trade.isClosed() && trade.isLong() != fill.isBuy()) {
            closing = Math.min(lots, trade.lots());
            closingFees = closing == lots ? fill.feeUnits() : Math.round((double) fill.feeUnits() * closing / lots);
            trade.close(fill, closing, closingFees);
        }
        if (lots > closing) {
            tradeFor(fill).open(fill, lots - closing, fill.feeUnits() - closingFees);
        }
        if (closing == 0) {
            onFunding(fill.shardId(), fill.realisedUnits()); // a fee in the base asset is booked as a small sale
        }
    }

    /** Funding belongs to the shard's latest trade. */
    public void onFunding(int shardId, long receivedUnits) {
        final OpenTrade trade = latest.get(shardId);
        if (trade != null) {
            trade.fund(receivedUnits);
        }
    }

    /** Drops a shard's latest trade if it was closed without PnL, as when another owner takes it over with its fees. */
    public void discardIfWithoutPnl(int shardId) {
        latest.computeIfPresent(
                shardId, (_, trade) -> trade.isClosed() && trade.asClosed().profitUnits() == 0 ? null : trade);
    }

    private OpenTrade tradeFor(Fill fill) {
        final OpenTrade before = latest.get(fill.shardId());
        if (before != null && !before.isClosed()) {
            return before;
        }
        if (before != null) {
            record(before.asClosed());
        }
        final OpenTrade trade = new OpenTrade(fill);
        whole.onOpened(fill.shardId(), hedgedBy(fill));
        latest.put(fill.shardId(), trade);
        return trade;
    }

    /** The shard of the open leg that a fill begins to hedge, or else the fill's own shard. */
    private int hedgedBy(Fill fill) {
        for (Owner owner = marks.owners(fill.shardId()).operator(); owner != null; owner = owner.next()) {
            final HedgedPosition hedge = owner.hedge();
            if (hedge != null) {
                final int firstId = hedge.first().shard().shardId();
                final int otherId =
                        firstId == fill.shardId() ? hedge.second().shard().shardId() : firstId;
                final OpenTrade other = latest.get(otherId);
                if (other != null && !other.isClosed() && other.isLong() != fill.isBuy()) {
                    return otherId;
                }
            }
        }
        return fill.shardId();
    }

    private void record(Trade trade) {
        final long profitUnits = marks.convert(trade.shardId(), trade.profitUnits());
        final long heldNs = trade.exitNs() - trade.entryNs();
        total.add(profitUnits, heldNs);
        whole.onClosed(trade, profitUnits);
        ofShard(trade.shardId()).add(profitUnits, heldNs);
        byExit.computeIfAbsent(trade.exitType(), _ -> new TradeStats()).add(profitUnits, heldNs);
        days.onTrade(trade.exitNs());
        if (kept.size() < limit) {
            kept.add(trade);
        }
        sink.accept(trade);
    }

    /** Ends the period: records the last trade of each shard. */
    public void finish() {
        latest.values().stream().filter(OpenTrade::isClosed).forEach(trade -> record(trade.asClosed()));
        kept.sort(Comparator.comparingLong(Trade::entryNs).thenComparingInt(Trade::shardId));
        latest.forEach((shardId, trade) -> {
            if (!trade.isClosed()) {
                kept.add(trade.asOpen(marks.midTicks(shardId), marks.unrealisedUnits(shardId)));
            }
        });
        latest.clear();
    }

    /** The stored closed trades in order of entry, followed by the open trades. */
    public List<Trade> all() {
        return kept;
    }

    /** The number of closed trades. */
    public long count() {
        return total.count();
    }

    /** Each leg of a hedged position counts by itself, as in the list of trades. */
    public TradeStats total() {
        return total;
    }

    /** A hedged position counts as one trade. */
    public TradeStats whole() {
        return whole.stats();
    }

    public TradeStats ofShard(int shardId) {
        return byShard.computeIfAbsent(shardId, _ -> new TradeStats());
    }

    /** Only exit types that occurred. */
    public Map<ExitType, TradeStats> byExit() {
        return byExit;
    }

    public void keepAll() {
        limit = Integer.MAX_VALUE;
    }
}
