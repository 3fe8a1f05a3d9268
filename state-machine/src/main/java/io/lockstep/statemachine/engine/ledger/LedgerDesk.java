package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.Leases;
import io.lockstep.statemachine.engine.risk.ChangeDesk;
import io.lockstep.statemachine.engine.risk.PendingChange;
import org.jspecify.annotations.Nullable;

/** Validates the inputs that compare, query and correct the ledger. */
public final class LedgerDesk {
    private final EngineState state;
    private final ChangeDesk changes;
    private final Leases leases;
    private final SampleCheck samples;
    private final Tolerances tolerances;
    private final Corrections corrections;
    private final Outputs out;

    public LedgerDesk(
            EngineState state,
            Leases leases,
            Reconciliation reconciliation,
            Tolerances tolerances,
            Corrections corrections,
            Outputs out,
            ChangeDesk changes) {
        this.changes = changes;
        this.state = state;
        this.leases = leases;
        this.tolerances = tolerances;
        this.corrections = corrections;
        this.out = out;
        samples = new SampleCheck(state.assets(), state.ledger(), state.shards(), reconciliation);
    }

    /** Below the behaviour level a sample is ignored: gateways send samples whatever the level is. */
    public RejectReason onSample(long sessionId, int accountId, long epoch, HoldingsSample sample) {
        final Account account = state.accounts().find(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!leases.isHolder(account, sessionId, epoch)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        if (!state.levels().has(Behaviour.BUSY_RECONCILIATION)) {
            return RejectReason.NONE;
        }
        final RejectReason reason = samples.onSample(account, sample);
        if (reason == RejectReason.NONE
                && samples.hasMatched()
                && state.levels().has(Behaviour.OWNED_POSITIONS)) {
            state.recovery().onCompared(accountId); // stops must not wait for a busy account to come to rest
        }
        return reason;
    }

    public RejectReason onWalletCorrection(
            long sessionId, int accountId, long assetHead, int assetTail, long amountUnits, String reason) {
        final RejectReason refusal = check(accountId);
        if (refusal != RejectReason.NONE) {
            return refusal;
        }
        final LedgerAccount wallet = openedWallet(accountId, assetHead, assetTail);
        if (wallet == null || amountUnits == 0 || amountUnits == Money.OVERFLOW || reason.isBlank()) {
            return RejectReason.INVALID_VALUE;
        }
        return propose(
                sessionId,
                new PendingChange.Correction(
                        accountId, Shard.NONE, wallet.assetId(), amountUnits, amountUnits, 0, reason));
    }

    public RejectReason onPositionCorrection(
            long sessionId, int accountId, int shardId, long lots, long priceTicks, String reason) {
        final RejectReason refusal = check(accountId);
        if (refusal != RejectReason.NONE) {
            return refusal;
        }
        final Shard shard = state.shards().find(shardId);
        if (shard == null || shard.account().accountId() != accountId) {
            return RejectReason.UNKNOWN_SHARD;
        }
        final long units = Money.multiply(lots, shard.instrument().unitsPerLot());
        if (units == 0 || units == Money.OVERFLOW || priceTicks <= 0 || reason.isBlank()) {
            return RejectReason.INVALID_VALUE;
        }
        if (!Corrections.isHalted(shard)) {
            return RejectReason.WRONG_STATE;
        }
        final int assetId = shard.instrument().quantityAssetId();
        return propose(
                sessionId, new PendingChange.Correction(accountId, shardId, assetId, lots, units, priceTicks, reason));
    }

    /** Lowering a tolerance takes effect at once. Raising one needs a reason and approval. */
    public RejectReason onTolerance(
            long sessionId, int accountId, long assetHead, int assetTail, long toleranceUnits, String reason) {
        final RejectReason refusal = check(accountId);
        if (refusal != RejectReason.NONE) {
            return refusal;
        }
        final LedgerAccount wallet = openedWallet(accountId, assetHead, assetTail);
        if (wallet == null || toleranceUnits < 0 || toleranceUnits > Comparison.MAX_UNITS) {
            return RejectReason.INVALID_VALUE;
        }
        final var change = new PendingChange.NewTolerance(accountId, wallet.assetId(), toleranceUnits, reason);
        if (toleranceUnits <= tolerances.of(wallet)) {
            return corrections.apply(change, 0);
        }
        return reason.isBlank() ? RejectReason.INVALID_VALUE : propose(sessionId, change);
    }

    private RejectReason check(int accountId) {
        if (!state.levels().has(Behaviour.ASSET_TOLERANCES)) {
            return RejectReason.WRONG_STATE;
        }
        return state.accounts().find(accountId) == null ? RejectReason.UNKNOWN_ACCOUNT : RejectReason.NONE;
    }

    /** Null for an asset that the venue never reported, which is usually a typing error. */
    private @Nullable LedgerAccount openedWallet(int accountId, long assetHead, int assetTail) {
        for (int i = 0; i < state.ledger().size(); i++) {
            final LedgerAccount account = state.ledger().get(i);
            if (account.isOpened()
                    && account.ownerId() == accountId
                    && state.assets().head(account.assetId()) == assetHead
                    && state.assets().tail(account.assetId()) == assetTail) {
                return account;
            }
        }
        return null;
    }

    private RejectReason propose(long sessionId, PendingChange.LedgerChange change) {
        final RejectReason reason = changes.propose(sessionId, change);
        if (reason == RejectReason.SECOND_PERSON) {
            final Slots<PendingChange> pending = state.changes().pending();
            out.ledgerChangeProposed(pending.get(pending.end() - 1), state.assets());
        }
        return reason;
    }

    /** Answers with every wallet, derivative position and pending change to the ledger. */
    public RejectReason onQuery(long sessionId) {
        int count = 0;
        for (int i = 0; i < state.ledger().size(); i++) {
            final LedgerAccount account = state.ledger().get(i);
            if (account.kind() == LedgerKind.WALLET) {
                out.walletInfo(sessionId, account, tolerances.of(account), state.assets());
                count++;
            } else if (account.kind() == LedgerKind.CONTRACTS) {
                out.positionInfo(sessionId, state.shards().get(account.ownerId()), account.comparison());
                count++;
            }
        }
        for (int i = 0; i < state.changes().pending().end(); i++) {
            final PendingChange change = state.changes().pending().get(i);
            if (change.wanted() instanceof PendingChange.LedgerChange) {
                out.ledgerChangeInfo(sessionId, change, state.assets());
                count++;
            }
        }
        out.ledgerEnd(sessionId, count);
        return RejectReason.NONE;
    }
}
