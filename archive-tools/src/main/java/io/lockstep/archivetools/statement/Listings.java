package io.lockstep.archivetools.statement;

import io.lockstep.archivetools.figures.Table;
import io.lockstep.archivetools.figures.Tables;
import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.metrics.Dealing;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Posting;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the rows of a statement's tables. They cover all assets, and each amount is in the asset of its row. */
final class Listings {
    private static final String FILL_COLUMNS =
            "time account symbol market strategy side quantity price fee feeAsset liquidity realised orderId tradeId venueTime"
                    + Tables.COIN_COLUMNS;

    private record StrategyAsset(String strategy, String asset) {}

    private record FeeGroup(int shardId, String liquidity, String asset) {}

    private record FeeSum(long fills, BigDecimal amount) {}

    private final EngineState state;
    private final Wallets wallets;
    private final Consumer<String> fillCsv;
    private final Map<Wallets.Key, BigDecimal> opening;
    private final Map<Wallets.Key, BigDecimal> transferred = new HashMap<>();
    private final Map<StrategyAsset, Pnl> strategies =
            new TreeMap<>(Comparator.comparing(StrategyAsset::asset).thenComparing(StrategyAsset::strategy));
    private final Map<FeeGroup, FeeSum> fees = new TreeMap<>(Comparator.comparingInt(FeeGroup::shardId)
            .thenComparing(FeeGroup::asset)
            .thenComparing(FeeGroup::liquidity));
    private final List<List<@Nullable Object>> fills = new ArrayList<>();
    private final List<List<@Nullable Object>> funding = new ArrayList<>();
    private final List<Map.Entry<Integer, List<@Nullable Object>>> transfers = new ArrayList<>();
    private long fillCount;

    /** @param fillCsv receives the lines of all fills, because only the first are kept */
    Listings(EngineState state, Wallets wallets, Consumer<String> fillCsv) {
        this.state = state;
        this.wallets = wallets;
        this.fillCsv = fillCsv;
        opening = wallets.balances();
    }

    void onChange(long nowNs, Shard shard, String strategy, String asset, Pnl change) {
        strategies.merge(new StrategyAsset(strategy, asset), change, Pnl::plus);
        if (change.fundingUnits() != 0) {
            funding.add(row(Tables.time(nowNs), shard, strategy, Tables.money(change.fundingUnits()), asset));
        }
    }

    void onFill(long nowNs, io.lockstep.events.Fill fill, String strategy) {
        final String liquidity = fill.liquidity().name().toLowerCase(Locale.ROOT);
        fees.merge(
                new FeeGroup(fill.shard().id(), liquidity, fill.feeAsset()),
                new FeeSum(1, fill.fee()),
                (sum, more) -> new FeeSum(sum.fills + 1, sum.amount.add(more.amount)));
        final List<@Nullable Object> cells = row(
                Tables.time(nowNs),
                shard(fill.shard().id()),
                strategy,
                fill.side().name().toLowerCase(Locale.ROOT),
                fill.quantity(),
                fill.price(),
                fill.fee(),
                fill.feeAsset(),
                liquidity,
                fill.realisedPnl(),
                Long.toString(fill.orderId()),
                Long.toString(fill.tradeId()),
                fill.venueTime() == null ? null : Tables.time(EpochNanos.of(fill.venueTime())));
        final List<@Nullable Object> row =
                Tables.withCoins(shard(fill.shard().id()).instrument(), fill.quantity(), cells);
        if (fillCount++ == 0) {
            writeFillHeader();
        }
        fillCsv.accept(Table.csv(row));
        if (fills.size() < Dealing.KEPT) {
            fills.add(row);
        }
    }

    private void writeFillHeader() {
        fillCsv.accept(FILL_COLUMNS.replace(' ', ','));
    }

    void onTransfer(long nowNs, Posting posting, Posting.Entry wallet) {
        final String type = switch (posting.reason()) {
            case OPENING -> "opening balance";
            case ADJUSTMENT -> "correction";
            default -> wallet.amount().signum() > 0 ? "deposit" : "withdrawal";
        };
        final String reference = posting.reference() == 0 ? "" : Long.toString(posting.reference());
        transferred.merge(new Wallets.Key(wallet.ownerId(), wallet.asset()), wallet.amount(), BigDecimal::add);
        transfers.add(Map.entry(
                wallet.ownerId(),
                row(Tables.time(nowNs), wallet.ownerId(), type, wallet.amount(), wallet.asset(), reference)));
    }

    long fillCount() {
        return fillCount;
    }

    /** The assets in which the selection has PnL. */
    Stream<String> assets() {
        return strategies.keySet().stream().map(StrategyAsset::asset).distinct();
    }

    Map<Listing, Table> finish(Collection<ShardRecord> shards, List<Trade> trades) {
        if (fillCount == 0) {
            writeFillHeader();
        }
        final Map<Listing, Table> tables = new EnumMap<>(Listing.class);
        tables.put(Listing.STRATEGIES, strategies());
        tables.put(Listing.POSITIONS, positions(shards));
        tables.put(Listing.BALANCES, balances());
        tables.put(
                Listing.TRANSFERS,
                Tables.table(
                        "time account type amount asset reference",
                        transfers.stream()
                                .filter(each -> wallets.isSelected(each.getKey()))
                                .toList(),
                        Map.Entry::getValue));
        tables.put(
                Listing.FEES,
                Tables.table(
                        "account symbol market liquidity fills fee asset",
                        fees.entrySet(),
                        each -> row(
                                shard(each.getKey().shardId),
                                each.getKey().liquidity,
                                each.getValue().fills,
                                each.getValue().amount,
                                each.getKey().asset)));
        tables.put(
                Listing.FUNDING, Tables.table("time account symbol market strategy amount asset", funding, row -> row));
        tables.put(Listing.TRADES, trades(trades));
        tables.put(Listing.FILLS, Tables.table(FILL_COLUMNS, fills, row -> row));
        return tables;
    }

    private Table strategies() {
        return Tables.table("strategy asset profit closed open fees funding", strategies.entrySet(), each -> {
            final Pnl pnl = each.getValue();
            return row(
                    each.getKey().strategy,
                    each.getKey().asset,
                    Tables.money(pnl.totalUnits()),
                    Tables.money(pnl.realisedUnits()),
                    Tables.money(pnl.unrealisedUnits()),
                    Tables.money(pnl.feesUnits()),
                    Tables.money(pnl.fundingUnits()));
        });
    }

    private static Table positions(Collection<ShardRecord> shards) {
        return Tables.table(
                "account symbol market opening closing price unrealised asset",
                shards.stream()
                        .filter(each -> each.openingUnits() != 0 || each.units() != 0)
                        .toList(),
                each -> row(
                        each.shard(),
                        Tables.money(each.openingUnits()),
                        Tables.money(each.units()),
                        each.midTicks() == 0
                                ? null
                                : EngineUnits.price(each.shard().instrument(), each.midTicks()),
                        Tables.money(each.unrealisedUnits()),
                        each.shard().instrument().settleAsset()));
    }

    private Table balances() {
        final List<List<@Nullable Object>> rows = new ArrayList<>();
        wallets.balances().forEach((key, closing) -> {
            final BigDecimal before = opening.getOrDefault(key, BigDecimal.ZERO);
            final BigDecimal moved = transferred.getOrDefault(key, BigDecimal.ZERO);
            if (wallets.isSelected(key.account()) && (before.signum() | moved.signum() | closing.signum()) != 0) {
                rows.add(row(
                        key.account(),
                        key.asset(),
                        before,
                        moved,
                        closing.subtract(before).subtract(moved),
                        closing));
            }
        });
        return Tables.table("account asset opening transfers trading closing", rows, row -> row);
    }

    private Table trades(List<Trade> trades) {
        return Tables.table(
                "account symbol market side entry exit quantity entryPrice exitPrice profit fees unrealised asset exitType"
                        + " openedBy closedBy" + Tables.COIN_COLUMNS,
                trades.stream().sorted(Comparator.comparingLong(Trade::entryNs)).toList(),
                trade -> trade(trade, shard(trade.shardId())));
    }

    private static List<@Nullable Object> trade(Trade trade, Shard shard) {
        final Instrument instrument = shard.instrument();
        final List<@Nullable Object> cells = row(
                shard,
                trade.isLong() ? "long" : "short",
                Tables.time(trade.entryNs()),
                trade.isOpen() ? "" : Tables.time(trade.exitNs()),
                Tables.quantity(trade.mostLots(), instrument),
                Tables.price(trade.entryTicks(), instrument),
                Tables.price(trade.exitTicks(), instrument),
                Tables.money(trade.profitUnits()),
                Tables.money(trade.feesUnits()),
                Tables.money(trade.unrealisedUnits()),
                instrument.settleAsset(),
                trade.exitType().label(),
                trade.entryReason(),
                trade.exitReason());
        return Tables.withCoins(instrument, Tables.quantity(trade.mostLots(), instrument), cells);
    }

    private Shard shard(int id) {
        return state.shards().get(id);
    }

    /** A shard fills three cells: account, symbol and market. */
    private static List<@Nullable Object> row(@Nullable Object... values) {
        final List<@Nullable Object> row = new ArrayList<>();
        for (final Object value : values) {
            switch (value) {
                case Shard shard -> {
                    row.add(BigDecimal.valueOf(shard.account().accountId()));
                    row.add(shard.instrument().symbol());
                    row.add(Words.market(shard.instrument()));
                }
                case BigDecimal number -> row.add(number.stripTrailingZeros());
                case Number number -> row.add(BigDecimal.valueOf(number.longValue()));
                case null, default -> row.add(value);
            }
        }
        return row;
    }
}
