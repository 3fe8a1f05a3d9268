package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.Ledger;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.LegPrice;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.sum.IncrementalSummation;
import io.lockstep.statemachine.engine.time.EngineClock;

/**
 * What things are worth in one asset, the reporting asset. Another asset is worth what the instrument of the lowest
 * number says that trades it for the reporting asset. A price older than a minute values nothing: then the answer is
 * {@link Money#OVERFLOW}, as it is where a number does not fit, and whoever asked must do without.
 */
public final class Valuation {
    /** An older price values nothing. */
    public static final long STALE_AFTER_NS = 60_000_000_000L;

    private final EngineClock clock;
    private final Books books;
    private final Ledger ledger;
    private final Levels levels;
    private final IncrementalSummation sums;
    private int reportingAssetId = Assets.NONE;

    public Valuation(EngineClock clock, Books books, Slots<Shard> shards, Ledger ledger, Levels levels) {
        this.levels = levels;
        this.clock = clock;
        this.books = books;
        this.ledger = ledger;
        sums = new IncrementalSummation(clock, shards, books, levels);
    }

    /** Only for the engine itself, because its sums are never released. */
    public IncrementalSummation sums() {
        return sums;
    }

    /** {@link Assets#NONE} until it is set: then every settlement asset is its own measure, and nothing is converted. */
    public int reportingAssetId() {
        return reportingAssetId;
    }

    public void setReportingAssetId(int assetId) {
        reportingAssetId = assetId;
        sums.invalidate();
    }

    /**
     * What an amount of an asset is worth.
     *
     * @param atAnyAge whether the last price counts, however old, if there is no fresh one
     */
    public long inReporting(int assetId, long units, boolean atAnyAge) {
        if (reportingAssetId == Assets.NONE || assetId == reportingAssetId || units == 0 || units == Money.OVERFLOW) {
            return units;
        }
        return convert(assetId, units, reportingAssetId, atAnyAge);
    }

    /** What a shard's fee is worth in its settlement asset at the last price; {@link Money#OVERFLOW} if there is none. */
    public long feeInSettlement(Shard shard, int assetId, long units) {
        final int settleAssetId = shard.instrument().settleAssetId();
        return units == 0 || assetId == settleAssetId ? units : convert(assetId, units, settleAssetId, true);
    }

    private long convert(int assetId, long units, int toAssetId, boolean atAnyAge) {
        final Book book = books.rate(assetId, toAssetId);
        if (book == null) {
            return Money.OVERFLOW;
        }
        final long ticks = ticks(book, atAnyAge);
        return ticks == 0 ? Money.OVERFLOW : book.instrument().valueUnits(ticks, units);
    }

    /** Whether an asset is the reporting asset, or an instrument prices it in that. */
    boolean isConvertible(int assetId) {
        return assetId == reportingAssetId || books.rate(assetId, reportingAssetId) != null;
    }

    /** The valuation price, or 0 if there is none. The terms of a sum must read all prices here. */
    long ticks(Book book, boolean atAnyAge) {
        final LegPrice leg = book.leg();
        if (leg != null) {
            leg.onRead(sums, STALE_AFTER_NS);
            return atAnyAge || leg.isFresh(clock.nowNs(), STALE_AFTER_NS) ? leg.ticks() : 0;
        }
        sums.onPriceRead(book, STALE_AFTER_NS);
        return atAnyAge
                ? book.lastValuationTicks(clock.nowNs(), STALE_AFTER_NS)
                : book.valuationTicks(clock.nowNs(), STALE_AFTER_NS);
    }

    /** The last price at which limits value a position, however old; 0 before the first. */
    public long lastTicks(Book book) {
        return ticks(book, true);
    }

    /** What a shard's lots are worth: long is positive, also where inverse. */
    public long exposure(Shard shard, long lots) {
        return exposure(shard, lots, false);
    }

    /** @param atAnyAge whether the last price counts, however old, if there is no fresh one */
    public long exposure(Shard shard, long lots, boolean atAnyAge) {
        if (lots == 0) {
            return 0;
        }
        final Instrument instrument = shard.instrument();
        final long ticks = ticks(shard.book(), atAnyAge);
        final long units = Money.multiply(lots, instrument.unitsPerLot());
        if (ticks == 0 || units == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        final long value = instrument.valueUnits(ticks, units);
        return inReporting(
                instrument.settleAssetId(),
                instrument.kind().isInverse() && value != Money.OVERFLOW ? -value : value,
                atAnyAge);
    }

    /** Whether limits count each owner's own trades, and fees at their value when they were paid. */
    boolean separatesOwners() {
        return levels.has(Behaviour.OWNED_MONEY);
    }

    /** Whether the distance to a liquidation under cross margin is also that of the account. */
    boolean judgesAccounts() {
        return levels.has(Behaviour.ACCOUNT_MARGIN);
    }

    /** Whether a shard is retired, or has only a spot remainder that no order can sell. Its last price then suffices. */
    boolean isDormant(Shard shard) {
        if (!separatesOwners()
                || shard.exposure().workingLots(Side.BUY) > 0
                || shard.exposure().workingLots(Side.SELL) > 0) {
            return false;
        }
        final Instrument instrument = shard.instrument();
        final long lots = Math.abs(shard.position().lots());
        final long units = instrument.notionalUnits(ticks(shard.book(), true), lots);
        final boolean isSmall = lots < Math.max(instrument.minQuantityLots(), instrument.quantityStepLots())
                || (units != Money.OVERFLOW && units < instrument.minNotionalUnits());
        return shard.isRetired() || (instrument.kind().isSpot() && isSmall);
    }

    /**
     * Profit of a shard: realised, unrealised and funding, less all fees.
     *
     * @param atAnyAge whether the last price counts, however old, where there is no fresh one
     */
    public long profit(Shard shard, boolean atAnyAge) {
        final Instrument instrument = shard.instrument();
        long settled =
                Money.add(shard.position().realisedUnits(), shard.position().fundingUnits());
        final Owner operator = shard.owners().operator();
        settled = Money.sum(Money.sum(settled, unrealised(shard, atAnyAge)), -operator.convertedFeeValueUnits());
        long profit = inReporting(instrument.settleAssetId(), settled, atAnyAge);
        for (LedgerAccount fees = ledger.firstFees(shard.shardId()); fees != null; fees = fees.nextFees()) {
            final long units = fees.balanceUnits() - operator.convertedFeeUnits(fees.assetId());
            profit = Money.sum(profit, -valueOfFee(shard, fees.assetId(), units, atAnyAge));
        }
        return profit;
    }

    private long valueOfFee(Shard shard, int assetId, long units, boolean atAnyAge) {
        if (reportingAssetId != Assets.NONE || !levels.has(Behaviour.THIRD_ASSET_FEES)) {
            return inReporting(assetId, units, atAnyAge);
        }
        final long value = feeInSettlement(shard, assetId, units);
        return value == Money.OVERFLOW ? 0 : value; // an unknown PnL would switch the loss limits off
    }

    /** In the settlement asset. */
    long unrealised(Shard shard) {
        return unrealised(shard, false);
    }

    long unrealised(Shard shard, boolean atAnyAge) {
        if (shard.position().units() == 0) {
            return 0;
        }
        final long ticks = ticks(shard.book(), atAnyAge);
        return ticks == 0 ? Money.OVERFLOW : shard.position().unrealisedUnits(shard.instrument(), ticks);
    }

    /** For a term of a sum, which then depends on the book. */
    long askTicks(Book book) {
        sums.onPriceRead(book, STALE_AFTER_NS);
        return book.askTicks();
    }
}
