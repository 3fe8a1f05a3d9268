package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import org.jspecify.annotations.Nullable;

/**
 * Turns what happened into postings. Each method books all of it, tells it and returns true, or leaves the ledger as it
 * was and returns false: an amount does not fit, or a capacity is used up.
 */
public final class Bookkeeper {
    /** Per booking and wallet: the venue may round both the amount and the fee in the last place. */
    private static final long ROUNDING_UNITS = 2;

    private static final long UNITS_PER_COIN = 100_000_000;

    private final Ledger ledger;
    private final Levels levels;
    private final ExitPolicies policies;
    private final Outputs out;
    private final PostingGroup group = new PostingGroup();

    /** Of the shard being booked, with what this group has done to them so far. */
    private long heldUnits;

    private long costUnits;

    private long thirdAssetFeeUnits;

    public Bookkeeper(Ledger ledger, Levels levels, ExitPolicies policies, Outputs out) {
        this.policies = policies;
        this.levels = levels;
        this.ledger = ledger;
        this.out = out;
    }

    /**
     * A trade and its fee. A fee in the asset that was bought leaves less of it: it is booked as if so much had been sold
     * at the trade's own price to pay the fee, so that the position is what is really there.
     *
     * @param signedUnits negative was sold; may be {@link Money#OVERFLOW}
     * @param unownedUnits the coins of a spot sale that belong to no position, and are exchanged as capital
     * @param feeUnits negative is a rebate
     */
    public boolean bookFill(
            Shard shard,
            long signedUnits,
            long unownedUnits,
            long priceTicks,
            long feeUnits,
            int feeAssetId,
            long tradeId) {
        final ShardAccounts accounts = shard.accounts();
        final Instrument instrument = shard.instrument();
        final int accountId = shard.account().accountId();
        group.begin(accountId, PostingReason.FILL, tradeId);
        heldUnits = accounts.position().units();
        costUnits = accounts.position().costUnits();

        final long units = Money.sum(signedUnits, unownedUnits);
        exchange(accounts, instrument, priceTicks, units, false);
        if (unownedUnits > 0) {
            // The difference of two rounded values, so that the wallet gets exactly the value of the whole sale.
            exchangeCapital(
                    shard,
                    -unownedUnits,
                    Money.sum(
                            instrument.valueUnits(priceTicks, units - unownedUnits),
                            -instrument.valueUnits(priceTicks, units)));
        }
        thirdAssetFeeUnits = 0;
        final long capitalFeeUnits = units == 0
                ? feeUnits
                : unownedUnits > 0 && units != Money.OVERFLOW && levels.has(Behaviour.OWNED_MONEY)
                        ? Money.multiplyDivide(feeUnits, unownedUnits, unownedUnits - units)
                        : 0;
        if (capitalFeeUnits != 0) {
            group.move(
                    ledger.account(LedgerKind.WALLET, accountId, feeAssetId),
                    capital(shard, feeAssetId),
                    capitalFeeUnits);
        }
        if (feeUnits != capitalFeeUnits) {
            chargeFee(shard, priceTicks, feeUnits - capitalFeeUnits, feeAssetId);
        }
        return post(shard);
    }

    private void chargeFee(Shard shard, long priceTicks, long feeUnits, int feeAssetId) {
        final ShardAccounts accounts = shard.accounts();
        final Instrument instrument = shard.instrument();
        if (instrument.kind().isSpot() && feeAssetId == instrument.quantityAssetId()) {
            exchange(accounts, instrument, priceTicks, -feeUnits, true);
        } else if (feeAssetId == instrument.settleAssetId()) {
            group.move(accounts.wallet, accounts.fees, feeUnits);
        } else {
            group.move(
                    ledger.account(LedgerKind.WALLET, shard.account().accountId(), feeAssetId),
                    ledger.account(LedgerKind.FEES, shard.shardId(), feeAssetId),
                    feeUnits);
            thirdAssetFeeUnits = feeUnits;
        }
    }

    /** The fee in a third asset that the latest fill has charged to its shard. */
    public long thirdAssetFeeUnits() {
        return thirdAssetFeeUnits;
    }

    /** Takes coins out of a spot position at a price, or with a negative quantity puts them in. The wallets do not change. */
    public boolean bookWriteOff(Shard shard, long units, long priceTicks) {
        group.begin(shard.account().accountId(), PostingReason.ADJUSTMENT, 0);
        heldUnits = shard.position().units();
        costUnits = shard.position().costUnits();
        exchange(shard.accounts(), shard.instrument(), priceTicks, -units, false);
        exchangeCapital(shard, units, -shard.instrument().valueUnits(priceTicks, -units));
        group.dropZeroes();
        return post(shard);
    }

    private void exchangeCapital(Shard shard, long boughtUnits, long valueUnits) {
        final Instrument instrument = shard.instrument();
        group.move(capital(shard, instrument.quantityAssetId()), shard.accounts().heldQuantity, boughtUnits);
        group.move(shard.accounts().wallet, capital(shard, instrument.settleAssetId()), valueUnits);
    }

    private @Nullable LedgerAccount capital(Shard shard, int assetId) {
        return ledger.account(LedgerKind.CAPITAL, shard.account().accountId(), assetId);
    }

    /** Funding of a position, in its settlement asset; negative was paid. */
    public boolean bookFunding(Shard shard, long amountUnits, long transactionId) {
        group.begin(shard.account().accountId(), PostingReason.FUNDING, transactionId);
        group.move(shard.accounts().funding, shard.accounts().wallet, amountUnits);
        return post(shard);
    }

    /** Into the venue account, or with a negative amount out of it. */
    public boolean bookTransfer(int accountId, int assetId, long amountUnits, long transactionId) {
        return bookWallet(accountId, assetId, LedgerKind.CAPITAL, amountUnits, PostingReason.TRANSFER, transactionId);
    }

    /** What the venue account held before anything was booked. */
    public boolean bookOpening(int accountId, int assetId, long amountUnits) {
        return bookWallet(accountId, assetId, LedgerKind.CAPITAL, amountUnits, PostingReason.OPENING, 0);
    }

    /** A correction by operators. */
    public boolean bookAdjustment(int accountId, int assetId, long amountUnits, long changeId) {
        return bookWallet(accountId, assetId, LedgerKind.ADJUSTMENTS, amountUnits, PostingReason.ADJUSTMENT, changeId);
    }

    /** A correction of a position by operators: a trade without a fee. */
    boolean bookPositionAdjustment(Shard shard, long signedLots, long priceTicks, long changeId) {
        final ShardAccounts accounts = shard.accounts();
        final Instrument instrument = shard.instrument();
        group.begin(shard.account().accountId(), PostingReason.ADJUSTMENT, changeId);
        heldUnits = accounts.position().units();
        costUnits = accounts.position().costUnits();
        exchange(accounts, instrument, priceTicks, Money.multiply(signedLots, instrument.unitsPerLot()), false);
        return post(shard);
    }

    /** Adds a holding that the venue already has to the position. */
    public boolean bookAdoption(Shard shard, long signedLots, long priceTicks, long changeId) {
        final long units = signedLots * shard.instrument().unitsPerLot();
        if (shard.instrument().kind().isSpot()) {
            return bookWriteOff(shard, -units, priceTicks);
        }
        final boolean isBooked = bookPositionAdjustment(shard, signedLots, priceTicks, changeId);
        shard.accounts().heldQuantity.comparison().corrected(isBooked ? units : 0);
        return isBooked;
    }

    /** What the venue's rounding added to a wallet. */
    boolean bookRounding(int accountId, int assetId, long amountUnits) {
        return bookWallet(accountId, assetId, LedgerKind.ROUNDING, amountUnits, PostingReason.ROUNDING, 0);
    }

    /**
     * Keeps the fill that was just booked for comparisons with the venue. A venue calculates the profit of a linear derivative
     * from a rounded entry price, so its error grows with the quantity.
     */
    public void rememberFill(Shard shard, long units, ExecutionReport fill, boolean isLate) {
        remember(fill.venueTimeNs());
        if (shard.account().bookmark().exists()) {
            shard.accounts().onFillAt(fill.venueTimeNs());
        }
        if (fill.venueTimeNs() > 0 && fill.venueTimeNs() <= shard.accounts().prepaidUntilNs()) {
            refundWallets(fill);
        }
        final Instrument instrument = shard.instrument();
        if (instrument.kind().isSpot() || !levels.has(Behaviour.VENUE_ROUNDING)) {
            return;
        }

        if (!instrument.kind().isInverse()) {
            shard.accounts().wallet.comparison().allow(1 + Math.abs(units) / UNITS_PER_COIN);
        }
        final Comparison contracts = shard.accounts().heldQuantity.comparison();
        final long heldNow = shard.position().units();
        if (isLate) {
            contracts.addCostUncertainty(Math.abs(instrument.valueUnits(fill.priceTicks(), units)));
        } else if (Long.signum(heldNow) != Long.signum(heldNow - units)) {
            contracts.setToleranceUnits(Comparison.NO_TOLERANCE); // the average cost starts afresh, as at the venue
        }
    }

    /** The wallets got this fill as a transfer while its symbol had no shard, so that transfer is reversed. */
    private void refundWallets(ExecutionReport fill) {
        final LedgerAccount[] accounts = new LedgerAccount[group.size()];
        final long[] amounts = new long[group.size()];
        for (int i = 0; i < accounts.length; i++) {
            accounts[i] = group.account(i);
            amounts[i] = group.amountUnits(i);
        }
        for (int i = 0; i < accounts.length; i++) {
            if (accounts[i].kind() == LedgerKind.WALLET
                    && accounts[i].isOpened()
                    && amounts[i] != 0
                    && bookTransfer(accounts[i].ownerId(), accounts[i].assetId(), -amounts[i], fill.tradeId())) {
                remember(fill.venueTimeNs());
            }
        }
    }

    /** Keeps what was just booked for comparisons with the venue. */
    void remember(long venueTimeNs) {
        if (!levels.has(Behaviour.BUSY_RECONCILIATION)) {
            return;
        }
        final RecentBookings recent = ledger.recentBookings(group.accountId());
        recent.add(venueTimeNs);
        for (int i = 0; i < group.size(); i++) {
            final LedgerAccount account = group.account(i);
            final boolean isWallet = account.kind() == LedgerKind.WALLET;
            if (group.amountUnits(i) != 0 && (isWallet || account.kind() == LedgerKind.CONTRACTS)) {
                recent.addLeg(account, group.amountUnits(i));
                account.comparison().allow(isWallet ? ROUNDING_UNITS : 0);
            }
        }
    }

    private boolean bookWallet(
            int accountId, int assetId, LedgerKind from, long amountUnits, PostingReason reason, long reference) {
        group.begin(accountId, reason, reference);
        group.move(
                ledger.account(from, accountId, assetId),
                ledger.account(LedgerKind.WALLET, accountId, assetId),
                amountUnits);
        return post();
    }

    /**
     * Quantity against value at a price. What it closes of the position realises a profit, which a derivative settles at
     * once.
     *
     * @param units bought; negative was sold
     * @param forFee whether the fee gets the value, and not whoever holds it otherwise
     */
    private void exchange(ShardAccounts accounts, Instrument instrument, long priceTicks, long units, boolean forFee) {
        final long valueUnits = units == Money.OVERFLOW ? Money.OVERFLOW : instrument.valueUnits(priceTicks, units);
        if (valueUnits == Money.OVERFLOW) {
            group.add(null, 0);
            return;
        }
        final long realisedUnits = realised(instrument, priceTicks, units);
        group.move(accounts.exchangedQuantity, accounts.heldQuantity, units);
        group.move(forFee ? accounts.fees : accounts.heldValue, accounts.exchangedValue, valueUnits);
        group.move(accounts.realised, accounts.exchangedValue, realisedUnits);
        if (!instrument.kind().isSpot()) {
            group.move(accounts.heldValue, accounts.wallet, realisedUnits);
        }
        heldUnits += units;
        costUnits += valueUnits + realisedUnits;
    }

    /** The profit of what an exchange closes: its value now, less the share of the cost that was paid for it. */
    private long realised(Instrument instrument, long priceTicks, long units) {
        if (heldUnits == 0 || (heldUnits < 0) == (units < 0)) {
            return 0;
        }
        final long closedUnits = Math.min(Math.abs(heldUnits), Math.abs(units));
        final long closedCost = Money.multiplyDivide(costUnits, closedUnits, Math.abs(heldUnits));
        final long closedValue = instrument.valueUnits(priceTicks, heldUnits < 0 ? -closedUnits : closedUnits);
        return closedValue == Money.OVERFLOW ? Money.OVERFLOW : Money.add(closedValue, -closedCost);
    }

    private boolean post(Shard shard) {
        final boolean posted = post();
        shard.position().refresh();
        shard.dependents().invalidate();
        return posted;
    }

    private boolean post() {
        if (!group.isPossible(levels.has(Behaviour.LARGE_BALANCES))) {
            return false;
        }

        // From here on the booking must succeed.
        group.post();
        out.posted(group);
        for (int i = 0; i < group.size(); i++) {
            if (group.amountUnits(i) < 0) {
                reviewCoins(group.account(i));
            }
        }
        return true;
    }

    /** The wallet may now have fewer coins than its positions. */
    void reviewCoins(LedgerAccount wallet) {
        for (Shard holder : wallet.spotShards) {
            policies.current().trades().onCoinsLeft(holder);
        }
    }
}
