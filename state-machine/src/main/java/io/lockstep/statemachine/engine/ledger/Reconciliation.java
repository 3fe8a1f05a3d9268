package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.AnomalyKind;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.SeenIds;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;

/**
 * The venue's own books: bookings other than trades are entered, once each, and balances and positions are compared with the
 * ledger. A difference is reported with both numbers and halts trading. Only rounding is booked automatically.
 */
public final class Reconciliation {
    private final Limits limits;
    private final Assets assets;
    private final Ledger ledger;
    private final Bookkeeper bookkeeper;
    private final Levels levels;
    private final Slots<Shard> shards;
    private final Tolerances tolerances;
    private final Supervision supervision;
    private final Outputs out;

    public Reconciliation(
            Limits limits,
            Assets assets,
            Ledger ledger,
            Bookkeeper bookkeeper,
            Levels levels,
            Slots<Shard> shards,
            Tolerances tolerances,
            Supervision supervision,
            Outputs out) {
        this.limits = limits;
        this.assets = assets;
        this.ledger = ledger;
        this.bookkeeper = bookkeeper;
        this.levels = levels;
        this.shards = shards;
        this.tolerances = tolerances;
        this.supervision = supervision;
        this.out = out;
    }

    /** @param paidNs the venue's time, or the engine's if the report has none */
    public RejectReason onFunding(Shard shard, long transactionId, long amountUnits, long venueTimeNs, long paidNs) {
        final RejectReason reason = check(shard.account(), transactionId, amountUnits);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final boolean booked = bookkeeper.bookFunding(shard, amountUnits, transactionId);
        if (booked) {
            shard.owners().funding().onPayment(amountUnits, paidNs);
            out.positionChanged(shard);
        }
        if (booked && levels.has(Behaviour.BOOKMARKED_FUNDING)) {
            shard.account()
                    .bookmark()
                    .onTransfer(
                            transactionId,
                            amountUnits,
                            venueTimeNs,
                            shard.instrument().settleAssetId());
        }
        return finish(shard.account(), transactionId, amountUnits, venueTimeNs, booked);
    }

    public RejectReason onTransfer(
            Account account, long transactionId, long amountUnits, long assetHead, int assetTail, long venueTimeNs) {
        final RejectReason reason = check(account, transactionId, amountUnits);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final int assetId = assets.idOf(assetHead, assetTail);
        final boolean booked = bookkeeper.bookTransfer(account.accountId(), assetId, amountUnits, transactionId);
        if (booked) {
            account.bookmark().onTransfer(transactionId, amountUnits, venueTimeNs, assetId);
        }
        return finish(account, transactionId, amountUnits, venueTimeNs, booked);
    }

    private static RejectReason check(Account account, long transactionId, long amountUnits) {
        if (transactionId <= 0 || amountUnits == 0 || amountUnits == Money.OVERFLOW) {
            return RejectReason.INVALID_VALUE;
        }
        return account.transactionIds().contains(transactionId) ? RejectReason.DUPLICATE_BOOKING : RejectReason.NONE;
    }

    private RejectReason finish(
            Account account, long transactionId, long amountUnits, long venueTimeNs, boolean booked) {
        if (!booked) {
            out.anomaly(AnomalyKind.BOOKING_OVERFLOW, Shard.NONE, 0, transactionId, amountUnits);
            supervision.halt(account, StateCause.LEDGER_FULL);
            return RejectReason.CAPACITY;
        }
        bookkeeper.remember(venueTimeNs);
        account.bookmark().onBooked(venueTimeNs);
        final SeenIds seen = account.transactionIds();
        seen.add(transactionId, limits.of(Limit.TRADE_IDS));
        return RejectReason.NONE;
    }

    /**
     * Compares a wallet with the ledger. The first report sets its opening balance.
     *
     * @param isSettled whether the account was at rest and all its bookings were reported; otherwise the report is ignored
     */
    public RejectReason onBalance(Account account, long assetHead, int assetTail, long walletUnits, boolean isSettled) {
        final int assetId = assets.idOf(assetHead, assetTail);
        if (walletUnits == Money.OVERFLOW || assetHead == 0) {
            return RejectReason.INVALID_VALUE;
        }
        if (!isSettled) {
            return RejectReason.NONE;
        }
        final LedgerAccount wallet = ledger.account(LedgerKind.WALLET, account.accountId(), assetId);
        if (wallet == null) {
            return RejectReason.CAPACITY;
        }
        if (!wallet.isOpened()) {
            return open(wallet, 0, walletUnits) ? RejectReason.NONE : RejectReason.CAPACITY;
        }
        final long differenceUnits = levels.has(Behaviour.LARGE_BALANCES)
                ? wallet.distanceTo(0, walletUnits)
                : walletUnits - wallet.balanceUnits();
        compare(account, wallet, walletUnits, differenceUnits);
        return RejectReason.NONE;
    }

    /** Compares a position with the ledger. There is no opening: a position that the cell did not trade is a difference. */
    public RejectReason onPosition(Shard shard, long positionLots, boolean isSettled) {
        final long venueUnits = Money.multiply(positionLots, shard.instrument().unitsPerLot());
        if (venueUnits == Money.OVERFLOW) {
            return RejectReason.INVALID_VALUE;
        }
        if (!isSettled) {
            return RejectReason.NONE;
        }
        final LedgerAccount contracts = shard.accounts().heldQuantity;
        if (contracts.kind() == LedgerKind.CONTRACTS && levels.has(Behaviour.BUSY_RECONCILIATION)) {
            compare(shard.account(), contracts, venueUnits, contracts.distanceTo(0, venueUnits));
        } else if (positionLots != shard.position().lots()) {
            halt(shard, shard.position().units(), venueUnits);
        }
        return RejectReason.NONE;
    }

    private void compare(Account account, LedgerAccount held, long venueUnits, long differenceUnits) {
        if (Math.abs(differenceUnits) > permittedUnits(held)) {
            onDifference(account, held, venueUnits, differenceUnits, true);
        } else if (levels.has(Behaviour.VENUE_ROUNDING)) {
            held.comparison().setFailedSamples(0);
            onAgreement(held, differenceUnits, true);
        }
    }

    /** The largest difference that does not halt. Gateways report the whole lots of a position, which must match. */
    long permittedUnits(LedgerAccount held) {
        if (held.kind() == LedgerKind.WALLET) {
            return tolerances.of(held) + held.comparison().allowanceUnits() + costUncertaintyUnits(held);
        }
        return levels.has(Behaviour.FINER_FILLS)
                ? shards.get(held.ownerId()).instrument().unitsPerLot() - 1
                : 0;
    }

    /** The part of a difference that the rounding allowance covers, by which the moments of a sample are ranked. */
    long roundingUnits(LedgerAccount held, long differenceUnits) {
        return levels.has(Behaviour.CLOSEST_SAMPLE) && held.isOpened()
                ? Math.min(Math.abs(differenceUnits), held.comparison().allowanceUnits())
                : 0;
    }

    /** See {@link Comparison#addCostUncertainty}. */
    private long costUncertaintyUnits(LedgerAccount wallet) {
        long units = 0;
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null
                    && shard.accounts().wallet == wallet
                    && !shard.instrument().kind().isSpot()
                    && shard.position().units() != 0) {
                final long more =
                        Math.max(0, shard.accounts().heldQuantity.comparison().toleranceUnits());
                units = Math.min(Comparison.MAX_UNITS, units + more);
            }
        }
        return units;
    }

    /** Books a permitted difference as rounding if the allowance covers it. One within the tolerance remains. */
    void onAgreement(LedgerAccount held, long differenceUnits, boolean isExact) {
        final Comparison comparison = held.comparison();
        // A difference in average cost ends when its position closes. Booked as rounding, it would return with the
        // other sign.
        final boolean mayBeCost = roundingUnits(held, differenceUnits) > 0 && costUncertaintyUnits(held) > 0;
        final boolean isRounding = !mayBeCost
                && Math.abs(differenceUnits) <= comparison.allowanceUnits()
                && (differenceUnits == 0 || bookkeeper.bookRounding(held.ownerId(), held.assetId(), differenceUnits));
        if (isRounding) {
            comparison.useAllowance(differenceUnits);
        }
        comparison.setDifference(isRounding || held.kind() != LedgerKind.WALLET ? 0 : differenceUnits, isExact);
    }

    /** Reports a difference and halts: a wallet's account, or a position's shard. */
    void onDifference(Account account, LedgerAccount held, long venueUnits, long differenceUnits, boolean isExact) {
        if (levels.has(Behaviour.BUSY_RECONCILIATION)) {
            held.comparison().setDifference(differenceUnits, isExact);
        }
        final long sampledUnits = Money.add(venueUnits, -differenceUnits);
        final long ledgerUnits = isExact || sampledUnits == Money.OVERFLOW ? held.balanceUnits() : sampledUnits;
        if (held.kind() == LedgerKind.WALLET) {
            out.differenceFound(account.accountId(), Shard.NONE, held.assetId(), ledgerUnits, venueUnits);
            supervision.halt(account, StateCause.DIFFERENCE);
        } else {
            halt(shards.get(held.ownerId()), ledgerUnits, venueUnits);
        }
    }

    private void halt(Shard shard, long ledgerUnits, long venueUnits) {
        out.differenceFound(
                shard.account().accountId(),
                shard.shardId(),
                shard.instrument().quantityAssetId(),
                ledgerUnits,
                venueUnits);
        supervision.halt(shard, StateCause.DIFFERENCE);
    }

    /** Books an opening balance, in several parts if it exceeds 64 bits. */
    boolean open(LedgerAccount wallet, long wraps, long lowUnits) {
        do {
            final long amountUnits = levels.has(Behaviour.LARGE_BALANCES)
                    ? wallet.distanceTo(wraps, lowUnits)
                    : Money.add(lowUnits, -wallet.balanceUnits());
            if (!bookkeeper.bookOpening(wallet.ownerId(), wallet.assetId(), amountUnits)) {
                return false;
            }
        } while (wallet.distanceTo(wraps, lowUnits) != 0);
        wallet.setOpened();
        bookkeeper.reviewCoins(wallet);
        return true;
    }
}
