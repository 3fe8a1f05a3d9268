package io.lockstep.statemachine.engine.venue;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.Hedges;
import io.lockstep.statemachine.engine.ledger.Corrections;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.Leases;
import io.lockstep.statemachine.engine.risk.ChangeDesk;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.risk.TermsChange;
import org.agrona.collections.IntArrayList;

/** Keeps the engine and the lease holder in step about an account at its venue. */
public final class VenueDesk {
    private final EngineState state;
    private final LeverageDesk leverage;
    private final Resumptions resumptions;
    private final Adoptions adoptions;
    private final Outputs out;
    private final Hedges hedges;

    public VenueDesk(
            ExitParts parts,
            Leases leases,
            Supervision supervision,
            Corrections corrections,
            ChangeDesk changes,
            ExitPolicies policies) {
        state = parts.state();
        out = parts.out();
        hedges = parts.strategies().hedges();
        leverage = new LeverageDesk(state, leases, parts.desk().worker(), out, changes);
        resumptions = new Resumptions(state, supervision, corrections, changes);
        adoptions = new Adoptions(state, parts.bookkeeper(), resumptions, changes, policies);
        changes.attach(this);
        state.strategies().agenda().attach(leverage);
        leases.attach(this);
    }

    public LeverageDesk leverage() {
        return leverage;
    }

    public Resumptions resumptions() {
        return resumptions;
    }

    public Adoptions adoptions() {
        return adoptions;
    }

    /** Ignores the kinds that only change a valuation. */
    public RejectReason onApproved(TermsChange change, long changeId) {
        if (change instanceof TermsChange.Leverage to) {
            return leverage.apply(to);
        } else if (change instanceof TermsChange.Resumption to) {
            return resumptions.apply(to, changeId);
        }
        return change instanceof TermsChange.Adoption to ? adoptions.apply(to, changeId) : RejectReason.NONE;
    }

    public void sendBookmark(Account account) {
        if (account.bookmark().exists()) {
            final boolean isRecovering =
                    state.scopes().total().isRecovering() || state.recovery().awaitsComparison(account.accountId());
            out.leaseBookmark(account, state.assets(), isRecovering);
        }
    }

    /** The lease holder's status, from a renewal that was accepted. */
    public void onRenewed(int accountId, long comparedNs, boolean hasBookmark, boolean isRefused) {
        if (!state.levels().has(Behaviour.VENUE_EVENTS)) {
            return;
        }
        final Account account = state.accounts().get(accountId);
        account.setRefused(isRefused);
        if (comparedNs > 0) {
            account.bookmark().onCompared(Math.min(comparedNs, state.clock().nowNs()));
        }
        if (!hasBookmark) {
            sendBookmark(account);
        }
        leverage.resend(account, false);
    }

    /** Records {@link Account#notSentCode} if the session holds the account's lease. */
    public void onSendObstacle(long sessionId, int accountId, int notSentCode, IntArrayList shardIds) {
        final Account account = state.accounts().find(accountId);
        if (account != null && account.holderSessionId() == sessionId) {
            hedges.onSendObstacle(state.shards(), account, notSentCode, shardIds);
        }
    }
}
