package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.risk.TradingState;

/** Carries out operators' changes to the ledger once they are approved. */
public final class Corrections {
    private final Assets assets;
    private final Ledger ledger;
    private final Slots<Shard> shards;
    private final Bookkeeper bookkeeper;
    private final Tolerances tolerances;
    private final OrderDesk desk;
    private final Outputs out;

    public Corrections(
            Assets assets,
            Ledger ledger,
            Slots<Shard> shards,
            Bookkeeper bookkeeper,
            Tolerances tolerances,
            OrderDesk desk,
            Outputs out) {
        this.desk = desk;
        this.assets = assets;
        this.ledger = ledger;
        this.shards = shards;
        this.bookkeeper = bookkeeper;
        this.tolerances = tolerances;
        this.out = out;
    }

    /** Books a correction of a wallet; a positive amount adds to it. */
    public RejectReason adjust(int accountId, int assetId, long amountUnits, long changeId) {
        return bookkeeper.bookAdjustment(accountId, assetId, amountUnits, changeId)
                ? RejectReason.NONE
                : RejectReason.CAPACITY;
    }

    public RejectReason apply(PendingChange.LedgerChange change, long changeId) {
        if (change instanceof PendingChange.Correction by && by.shardId() != Shard.NONE) {
            return correctPosition(by, changeId);
        }
        final LedgerAccount wallet = ledger.find(LedgerKind.WALLET, change.scopeId(), change.assetId());
        if (wallet == null) {
            return RejectReason.INVALID_VALUE;
        }
        if (change instanceof PendingChange.Correction by) {
            final RejectReason reason = adjust(by.scopeId(), by.assetId(), by.amount(), changeId);
            wallet.comparison().corrected(reason == RejectReason.NONE ? by.amount() : 0);
            return reason;
        }
        final long oldUnits = tolerances.of(wallet);
        wallet.comparison().setToleranceUnits(change.amount());
        out.toleranceChanged(wallet, oldUnits, assets);
        return RejectReason.NONE;
    }

    private RejectReason correctPosition(PendingChange.Correction by, long changeId) {
        final Shard shard = shards.get(by.shardId());
        if (!isHalted(shard)) {
            return RejectReason.WRONG_STATE;
        }
        final ShardAccounts accounts = shard.accounts();
        final long unitsBefore = shard.position().units();

        final long walletBefore = accounts.wallet.lowUnits();
        if (!bookkeeper.bookPositionAdjustment(shard, by.amount(), by.priceTicks(), changeId)) {
            return RejectReason.CAPACITY;
        }

        accounts.heldQuantity.comparison().corrected(by.amountUnits());
        accounts.wallet.comparison().corrected(accounts.wallet.lowUnits() - walletBefore);
        desk.policy().trades().onCorrection(shard, by.priceTicks(), unitsBefore);
        return RejectReason.NONE;
    }

    /** A position is corrected only on a halted shard, because open orders and strategies rely on the old one. */
    static boolean isHalted(Shard shard) {
        return shard.scope().state() == TradingState.HALTED;
    }
}
