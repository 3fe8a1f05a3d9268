package io.lockstep.backtest.result;

import io.lockstep.archivetools.metrics.Marks;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.portfolio.ShardOwners;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Values PnL and positions at the mid price, in the reporting asset: the settlement asset of the first shard. Another settlement
 * asset is converted at the mid price of an instrument that trades it for the reporting asset.
 */
final class Valuation implements Marks {
    /** The PnL of all shards, realised and unrealised and after fees and funding, and their gross exposure. */
    record Totals(long profitUnits, long exposureUnits) {}

    private static final class Part {
        private final Shard shard;
        private final Book book;
        private final Position position;
        private final @Nullable Book rate;

        /** @param rate the book that prices the shard's settlement asset; null if that is the reporting asset */
        Part(Shard shard, @Nullable Book rate) {
            this.shard = shard;
            this.rate = rate;
            book = shard.book();
            position = shard.position();
        }

        private long valueUnits() {
            final long units = position.units();
            return units == 0 ? 0 : book.instrument().valueUnits(midTicks(book), units);
        }

        long convert(long units) {
            return rate == null || units == 0 ? units : rate.instrument().valueUnits(midTicks(rate), units);
        }

        long unrealisedUnits() {
            return unrealisedUnits(valueUnits());
        }

        private long unrealisedUnits(long valueUnits) {
            return position.units() == 0 ? 0 : valueUnits - position.costUnits();
        }

        long profitUnits(long valueUnits) {
            return convert(position.realisedUnits()
                    + position.fundingUnits()
                    - position.feesUnits()
                    + unrealisedUnits(valueUnits));
        }

        Performance.Money money() {
            final long closed = convert(shard.position().realisedUnits());
            final long fees = convert(shard.position().feesUnits());
            final long funding = convert(shard.position().fundingUnits());
            return new Performance.Money(closed, fees, funding, profitUnits(valueUnits()) - closed + fees - funding);
        }
    }

    private final List<Part> parts = new ArrayList<>();
    private final Slots<Part> byShard = new Slots<>();
    private final String asset;
    private final EngineState engine;

    /** @throws IOException if a settlement asset cannot be converted */
    Valuation(EngineState engine) throws IOException {
        this.engine = engine;
        String first = "";
        for (int id = 0; id < engine.shards().end(); id++) {
            final Shard shard = engine.shards().find(id);
            if (shard != null) {
                final Instrument instrument = shard.instrument();
                first = first.isEmpty() ? instrument.settleAsset() : first;
                parts.add(new Part(shard, instrument.settleAsset().equals(first) ? null : rate(instrument, first)));
                byShard.put(id, parts.getLast());
            }
        }
        asset = first;
    }

    private Book rate(Instrument of, String reportingAsset) throws IOException {
        final Book book = find(of.settleAsset(), reportingAsset);
        if (book == null) {
            throw new IOException(of.symbol() + " settles in " + of.settleAsset() + " and other instruments in "
                    + reportingAsset + ", but the data has no " + of.settleAsset() + reportingAsset
                    + " price to convert between them: add that instrument, or test them separately with --symbol");
        }
        return book;
    }

    private @Nullable Book find(String baseAsset, String settleAsset) {
        for (int id = 0; id < engine.books().end(); id++) {
            final Book book = engine.books().find(id);
            if (book != null
                    && book.instrument().baseAsset().equals(baseAsset)
                    && book.instrument().settleAsset().equals(settleAsset)) {
                return book;
            }
        }
        return null;
    }

    /**
     * The capital of all accounts at current prices. Only spot accounts can use other assets than their settlement asset.
     *
     * @param perAccount the starting balances of each account, by asset
     */
    long capitalUnits(PerExchange<Map<String, Long>> perAccount, Predicate<Shard> hasCapital) {
        final Set<Integer> accounts = new HashSet<>();
        long units = 0;
        for (final Part part : parts) {
            if (hasCapital.test(part.shard) && accounts.add(part.shard.account().accountId())) {
                final Instrument instrument = part.shard.instrument();
                final Map<String, Long> balances = perAccount.at(instrument.venue());
                units += balances.getOrDefault(asset, 0L)
                        + (instrument.kind().isSpot() ? otherAssetsUnits(balances) : 0);
            }
        }
        return units;
    }

    private long otherAssetsUnits(Map<String, Long> balances) {
        long others = 0;
        for (final Map.Entry<String, Long> each : balances.entrySet()) {
            final Book price = find(each.getKey(), asset);
            if (price != null && midTicks(price) > 0) {
                others += price.instrument().valueUnits(midTicks(price), each.getValue());
            }
        }
        return others;
    }

    private static long midTicks(Book book) {
        return book.reportedTicks();
    }

    @Override
    public long midTicks(int shardId) {
        return midTicks(byShard.get(shardId).shard.book());
    }

    @Override
    public double convertedMid(int shardId) {
        final Part part = byShard.get(shardId);
        return (double) part.book.twiceMidTicks() * (part.rate == null ? 1 : part.rate.twiceMidTicks());
    }

    @Override
    public ShardOwners owners(int shardId) {
        return engine.shards().get(shardId).owners();
    }

    @Override
    public long unrealisedUnits(int shardId) {
        return byShard.get(shardId).unrealisedUnits();
    }

    @Override
    public long convert(int shardId, long units) {
        return byShard.get(shardId).convert(units);
    }

    String asset() {
        return asset;
    }

    Totals totals() {
        long profitUnits = 0;
        long exposureUnits = 0;
        for (int i = 0; i < parts.size(); i++) {
            final Part part = parts.get(i);
            final long valueUnits = part.valueUnits();
            profitUnits += part.profitUnits(valueUnits);
            exposureUnits += Math.abs(part.convert(valueUnits));
        }
        return new Totals(profitUnits, exposureUnits);
    }

    Performance.Money money() {
        return parts.stream().map(Part::money).reduce(Performance.Money.ZERO, Performance.Money::plus);
    }

    Performance.Money money(int shardId) {
        return byShard.get(shardId).money();
    }

    List<SampleListener.OpenPosition> openPositions() {
        return parts.stream()
                .filter(part -> part.position.units() != 0)
                .map(part -> new SampleListener.OpenPosition(
                        part.shard.instrument(), part.position.lots(), part.convert(part.valueUnits())))
                .toList();
    }
}
