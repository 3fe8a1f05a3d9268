package io.lockstep.archivetools.statement;

import io.lockstep.archivetools.figures.Table;
import io.lockstep.archivetools.metrics.BuyAndHold;
import io.lockstep.archivetools.metrics.Days;
import io.lockstep.archivetools.metrics.Dealing;
import io.lockstep.archivetools.metrics.Equity;
import io.lockstep.archivetools.metrics.Exposure;
import io.lockstep.archivetools.metrics.Fill;
import io.lockstep.archivetools.metrics.Marks;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.metrics.Trades;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.statemachine.engine.portfolio.ShardOwners;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Feeds the backtest's metrics from the shards that settle in one asset. */
final class AssetMetrics implements Marks {
    private final String asset;
    private final long startNs;
    private final Wallets wallets;
    private final Map<Integer, ShardRecord> shards = new TreeMap<>();
    private final Equity equity = new Equity(0);
    private final Exposure exposure = new Exposure();
    private final Days days = new Days();
    private final Dealing dealing = new Dealing();
    private final List<Trade> closedTrades = new ArrayList<>();
    private final Trades trades = new Trades(this, days, closedTrades::add);

    /** Null until the selection is active. */
    private @Nullable BuyAndHold buyAndHold;

    AssetMetrics(String asset, long startNs, Wallets wallets) {
        this.asset = asset;
        this.startNs = startNs;
        this.wallets = wallets;
    }

    void add(ShardRecord shard) {
        shards.put(shard.shard().shardId(), shard);
    }

    /**
     * Fixes the capital, when the selection first has a position. Before that, the venue may not have reported its balances, and a
     * transfer cannot affect a return. Positions must have been revalued.
     */
    void activate() {
        if (buyAndHold == null) {
            buyAndHold = new BuyAndHold(
                    this, listed().map(each -> each.shard().shardId()).toList());
            equity.begin(startNs, wallets.equityUnits(asset) - profitUnits());
            equity.on(startNs, startNs, 0);
            exposure.on(startNs, 0);
            buyAndHold.sample(startNs, equity.capitalUnits());
        }
    }

    boolean isActive() {
        return buyAndHold != null;
    }

    private Stream<ShardRecord> listed() {
        return shards.values().stream().filter(ShardRecord::isListed);
    }

    boolean hasListedShards() {
        return listed().findAny().isPresent();
    }

    private long profitUnits() {
        long sum = 0;
        for (final ShardRecord shard : shards.values()) {
            sum += shard.pnl().totalUnits();
        }
        return sum;
    }

    void sample(long nowNs) {
        if (buyAndHold == null) {
            return;
        }
        long exposureUnits = 0;
        for (final ShardRecord shard : shards.values()) {
            exposureUnits += shard.exposureUnits();
        }
        final long profitUnits = profitUnits();
        equity.on(nowNs, nowNs, profitUnits);
        days.onProfit(nowNs, profitUnits);
        exposure.on(nowNs, exposureUnits / 1e8);
        buyAndHold.sample(nowNs, equity.capitalUnits());
    }

    /** To be called directly after a sample. */
    void onTransfer(BigDecimal amount, String ofAsset) {
        if (isActive() && wallets.allocated() == null) {
            equity.onTransfer(wallets.valueUnits(amount, ofAsset, asset));
        }
    }

    /** @param arrivalTicks the mid price when the order was sent; 0 if unknown */
    void onFill(Fill fill, double arrivalTicks) {
        final double value = value(fill.shardId(), fill.priceTicks(), Math.abs(fill.lots()));
        dealing.onFill(fill, value, arrivalTicks);
        days.onFill(fill.timeNs(), value);
    }

    void onSent(int shardId, long priceTicks, long lots) {
        dealing.onSent(value(shardId, priceTicks, lots));
    }

    private double value(int shardId, long priceTicks, long lots) {
        return priceTicks == 0 ? 0 : shard(shardId).shard().instrument().notionalUnits(priceTicks, lots) / 1e8;
    }

    Trades trades() {
        return trades;
    }

    /** Ends the period, and returns all its trades, closed and open. */
    List<Trade> finish(long endNs) {
        activate();
        sample(endNs);
        equity.finish();
        trades.finish();
        return Stream.concat(closedTrades.stream(), trades.all().stream().filter(Trade::isOpen))
                .toList();
    }

    /** To be called after {@link #finish}. */
    Statement statement(
            long endNs, Selection selection, Map<Listing, Table> listings, List<String> notes, DisplayNames names) {
        final BuyAndHold benchmark = Objects.requireNonNull(buyAndHold);
        final List<Performance.Traded> markets =
                listed().map(each -> market(each, benchmark)).toList();
        final Pnl total = listed().map(ShardRecord::pnl).reduce(Pnl.ZERO, Pnl::plus);
        return new Statement(
                selection,
                asset,
                startNs,
                endNs,
                money(total),
                equity,
                exposure,
                trades,
                days,
                dealing,
                markets,
                benchmark.line(),
                listings,
                notes,
                names);
    }

    private Performance.Traded market(ShardRecord record, BuyAndHold benchmark) {
        final int id = record.shard().shardId();
        return new Performance.Traded(
                id, record.shard().instrument(), money(record.pnl()), trades.ofShard(id), benchmark.returnOf(id));
    }

    private static Performance.Money money(Pnl pnl) {
        return new Performance.Money(pnl.realisedUnits(), pnl.feesUnits(), pnl.fundingUnits(), pnl.unrealisedUnits());
    }

    long capitalUnits() {
        return equity.capitalUnits();
    }

    private ShardRecord shard(int shardId) {
        return Objects.requireNonNull(shards.get(shardId));
    }

    @Override
    public long midTicks(int shardId) {
        return shard(shardId).midTicks();
    }

    @Override
    public double convertedMid(int shardId) {
        return (double) shard(shardId).shard().book().twiceMidTicks();
    }

    @Override
    public ShardOwners owners(int shardId) {
        return shard(shardId).shard().owners();
    }

    @Override
    public long unrealisedUnits(int shardId) {
        return shard(shardId).unrealisedUnits();
    }

    @Override
    public long convert(int shardId, long units) {
        return units;
    }
}
