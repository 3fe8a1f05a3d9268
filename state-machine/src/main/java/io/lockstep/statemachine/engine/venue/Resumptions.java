package io.lockstep.statemachine.engine.venue;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Corrections;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.risk.ChangeDesk;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.risk.TermsChange;
import io.lockstep.statemachine.engine.risk.TradingState;

/** Resumes together the shards that one cause has halted, optionally after accepting the venue's balances. */
public final class Resumptions {
    /** As many as fit into one snapshot row. */
    private static final int MAX_WALLETS = 32;

    private final EngineState state;
    private final ChangeDesk changes;
    private final Supervision supervision;
    private final Corrections corrections;

    Resumptions(EngineState state, Supervision supervision, Corrections corrections, ChangeDesk changes) {
        this.changes = changes;
        this.state = state;
        this.supervision = supervision;
        this.corrections = corrections;
    }

    public boolean hasHaltedShards(RiskScope scope) {
        for (int id = 0; id < state.shards().end() && state.levels().has(Behaviour.VENUE_EVENTS); id++) {
            if (isHaltedWithin(id, scope.kind(), scope.id())) {
                return true;
            }
        }
        return false;
    }

    /** Whether the approval of a resumption or an adoption could end a shard's halt. */
    public boolean mayResume(PendingChange.Wanted change, int shardId) {
        if (change instanceof TermsChange.Adoption && change.scopeId() == shardId) {
            final Shard shard = state.shards().get(shardId);
            return shard.scope().cause() == StateCause.DIFFERENCE
                    && !shard.instrument().kind().isSpot();
        }
        return change instanceof TermsChange.Resumption && isHaltedWithin(shardId, change.scope(), change.scopeId());
    }

    private boolean isHaltedWithin(int shardId, Scope kind, int scopeId) {
        final Shard shard = state.shards().find(shardId);
        return shard != null
                && (kind == Scope.TOTAL
                        || (kind == Scope.ACCOUNT && shard.account().accountId() == scopeId))
                && (shard.scope().cause() == StateCause.DIFFERENCE
                        || shard.scope().cause() == StateCause.GATE_CLOSED);
    }

    public RejectReason request(long sessionId, RiskScope scope) {
        return changes.propose(
                sessionId, TermsChange.Resumption.of(scope.kind(), scope.id(), new Slots<>(), state.assets()));
    }

    /** The request fixes the amounts, so that its approval cannot accept a later loss. */
    public RejectReason acceptBalances(long sessionId, int accountId, String reason) {
        if (state.accounts().find(accountId) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        } else if (reason.isBlank()) {
            return RejectReason.INVALID_VALUE;
        }
        final Slots<LedgerAccount> wallets = new Slots<>();
        for (int i = 0; i < state.ledger().size() && wallets.end() < MAX_WALLETS; i++) {
            final LedgerAccount wallet = state.ledger().get(i);
            if (wallet.kind() == LedgerKind.WALLET
                    && wallet.ownerId() == accountId
                    && wallet.comparison().differenceUnits() != 0) {
                if (!wallet.comparison().isDifferenceExact()) {
                    return RejectReason.WRONG_STATE;
                }
                wallets.add(wallet);
            }
        }
        return wallets.end() == 0
                ? RejectReason.WRONG_STATE
                : changes.propose(
                        sessionId, TermsChange.Resumption.of(Scope.ACCOUNT, accountId, wallets, state.assets()));
    }

    RejectReason apply(TermsChange.Resumption change, long changeId) {
        for (int i = 0; i < change.wallets(); i++) {
            final LedgerAccount wallet = state.ledger().find(LedgerKind.WALLET, change.scopeId(), assetId(change, i));
            if (wallet == null || !wallet.comparison().isNear(change.differenceUnits(i))) {
                return RejectReason.WRONG_STATE;
            }
        }
        for (int i = 0; i < change.wallets(); i++) {
            final long units = change.differenceUnits(i);
            final RejectReason reason = corrections.apply(
                    new PendingChange.Correction(change.scopeId(), Shard.NONE, assetId(change, i), units, units, 0, ""),
                    changeId);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        for (int id = 0; id < state.shards().end(); id++) {
            if (isHaltedWithin(id, change.scope(), change.scopeId())
                    && (change.wallets() == 0 || isResolved(state.shards().get(id)))) {
                resume(state.shards().get(id));
            }
        }
        return RejectReason.NONE;
    }

    private int assetId(TermsChange.Resumption change, int wallet) {
        return state.assets().idOf(change.assetHead(wallet), change.assetTail(wallet));
    }

    /** Whether a ledger difference has halted the shard, and its position now agrees with the venue. */
    static boolean isResolved(Shard shard) {
        return shard.scope().cause() == StateCause.DIFFERENCE
                && (shard.instrument().kind().isSpot() || shard.accounts().heldDifferenceUnits() == 0);
    }

    void resume(Shard shard) {
        supervision.set(shard.scope(), TradingState.ACTIVE, StateCause.COMMAND);
    }
}
