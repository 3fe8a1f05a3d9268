package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Corrections;
import io.lockstep.statemachine.engine.session.Sessions;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;
import io.lockstep.statemachine.engine.venue.VenueDesk;
import org.jspecify.annotations.Nullable;

/**
 * Changes of limits and trading states, by the rule of four eyes: what tightens is done at once, what loosens waits until
 * another person consents. Whoever can halt may do so alone; resuming alone needs {@link RiskLimit#SINGLE_OPERATOR}.
 */
public final class ChangeDesk {
    /** In place of the person who dropped a change. */
    private static final String EXPIRY = "expiry";

    private static final long LIFETIME_NS = 86_400_000_000_000L;
    private static final RiskLimit[] LIMITS = RiskLimit.values();

    private final EngineClock clock;
    private final Timers timers;
    private final Limits limits;
    private final Levels levels;
    private final Sessions sessions;
    private final RiskScopes scopes;
    private final Supervision supervision;
    private final LossReview lossReview;
    private final Corrections corrections;
    private final ValuationTerms terms;
    private final Outputs out;
    private final PendingChanges changes = new PendingChanges();
    private @Nullable VenueDesk venues;

    public ChangeDesk(
            EngineClock clock,
            Timers timers,
            Limits limits,
            Levels levels,
            Sessions sessions,
            RiskScopes scopes,
            Supervision supervision,
            LossReview lossReview,
            Corrections corrections,
            ValuationTerms terms,
            Outputs out) {
        this.clock = clock;
        this.timers = timers;
        this.limits = limits;
        this.levels = levels;
        this.sessions = sessions;
        this.scopes = scopes;
        this.supervision = supervision;
        this.lossReview = lossReview;
        this.corrections = corrections;
        this.terms = terms;
        this.out = out;
    }

    /** Each of the two desks needs the other. */
    public void attach(VenueDesk desk) {
        venues = desk;
    }

    public RejectReason setState(long sessionId, RiskScope scope, TradingState state) {
        if (state == TradingState.REDUCING) {
            supervision.keepHalted(scope);
        }
        if (scope.state().isNarrowerThan(state)) {
            return propose(sessionId, new PendingChange.NewState(scope.kind(), scope.id(), state));
        }
        if (state == TradingState.ACTIVE
                && venues != null
                && venues.resumptions().hasHaltedShards(scope)) {
            return venues.resumptions().request(sessionId, scope);
        }
        if (levels.has(Behaviour.SUPERSEDED_REQUESTS)) {
            dropResumes(scope, state, sessions.person(sessionId));
        }
        supervision.set(scope, state, StateCause.COMMAND);
        return RejectReason.NONE;
    }

    /** Blocks entries until an operator requests otherwise. A scope that is already restricted keeps its state and cause. */
    public void blockEntries(long sessionId, RiskScope scope) {
        final String person = sessions.person(sessionId);
        supervision.keepHalted(scope);
        dropResumes(scope, TradingState.REDUCING, person);
        final Slots<PendingChange> before = changes.pending();
        for (int i = 0; i < before.end() && scope.kind() == Scope.SHARD; i++) {
            if (venues != null && venues.resumptions().mayResume(before.get(i).wanted(), scope.id())) {
                drop(before.get(i), person);
            }
        }
        if (scope.state() == TradingState.ACTIVE) {
            supervision.set(scope, TradingState.REDUCING, StateCause.COMMAND);
        }
    }

    public RejectReason setLimit(long sessionId, RiskScope scope, RiskLimit limit, long value) {
        if (!limit.permits(value) || !limit.isSetAloneOn(scope.kind())) {
            return RejectReason.INVALID_VALUE;
        }
        if (loosens(scope, limit, value)) {
            return propose(sessionId, new PendingChange.NewLimit(scope.kind(), scope.id(), limit, value));
        }
        apply(scope, limit, value);
        return RejectReason.NONE;
    }

    /** An unset tolerance is zero, whereas any other unset limit is unlimited. */
    private boolean loosens(RiskScope scope, RiskLimit limit, long value) {
        if (limit.isPermission()) {
            final boolean isNewCell =
                    scopes.end(Scope.SHARD) == 0 && !scope.limits().has(limit);
            return value == 1 && !scopes.allows(limit) && !isNewCell;
        }
        return (limit == RiskLimit.DIFFERENCE_UNITS && levels.has(Behaviour.ASSET_TOLERANCES))
                ? value > Math.max(0, scope.limits().of(limit))
                : scope.isLoosenedBy(limit, value);
    }

    /** All of a shard's own limits. Where one of them loosens, all wait, but what tightens holds at once. */
    public RejectReason setShardLimits(long sessionId, RiskScope shard, RiskLimitsView to) {
        boolean loosens = false;
        final long[] values = new long[RiskLimit.PLACE_WITHIN_NS.ordinal() + 1];
        for (int i = 0; i < values.length; i++) {
            values[i] = to.of(LIMITS[i]);
            if (values[i] == RiskLimit.NONE || !LIMITS[i].permits(values[i])) {
                return RejectReason.INVALID_VALUE;
            }
            loosens |= LIMITS[i].isLooser(shard.limits().of(LIMITS[i]), values[i]);
        }
        if (levels.has(Behaviour.SUPERSEDED_REQUESTS)) {
            dropLooserLimits(shard, values, sessions.person(sessionId));
        }
        if (loosens) {
            final RejectReason reason = propose(sessionId, new PendingChange.NewShardLimits(shard.id(), values));
            if (levels.has(Behaviour.TIGHTENED_AT_ONCE)) {
                tighten(shard, values);
            }
            return reason;
        }
        applyAll(shard, values);
        return RejectReason.NONE;
    }

    private void tighten(RiskScope shard, long[] values) {
        for (int i = 0; i < values.length; i++) {
            if (!LIMITS[i].isLooser(shard.limits().of(LIMITS[i]), values[i])) {
                apply(shard, LIMITS[i], values[i]);
            }
        }
    }

    /** Every change waits, because its effect on limits depends on positions and prices. */
    public RejectReason setTerms(long sessionId, TermsChange change) {
        if (levels.has(Behaviour.APPROVED_TERMS) && !terms.isInForce(change)) {
            return propose(sessionId, change);
        }
        terms.apply(change);
        return RejectReason.NONE;
    }

    /** A correction of the ledger always waits. */
    public RejectReason adjust(long sessionId, int accountId, int assetId, long amountUnits) {
        return propose(sessionId, new PendingChange.Adjustment(accountId, assetId, amountUnits));
    }

    /** Allocated funds go from one scope to another: their sum stays, so nobody need consent. */
    public RejectReason moveFunds(RiskScope from, RiskScope to, long amountUnits) {
        final long fromUnits = from.limits().of(RiskLimit.FUNDS_UNITS);
        final long toUnits = to.limits().of(RiskLimit.FUNDS_UNITS);
        final boolean isPossible = from != to
                && amountUnits > 0
                && fromUnits != RiskLimit.NONE
                && toUnits != RiskLimit.NONE
                && amountUnits <= fromUnits
                && RiskLimit.FUNDS_UNITS.permits(toUnits + amountUnits);
        if (!isPossible) {
            return RejectReason.INVALID_VALUE;
        }
        apply(from, RiskLimit.FUNDS_UNITS, fromUnits - amountUnits);
        apply(to, RiskLimit.FUNDS_UNITS, toUnits + amountUnits);
        return RejectReason.NONE;
    }

    /** Makes a change wait for approval by a second person. */
    public RejectReason propose(long sessionId, PendingChange.Wanted wanted) {
        if (changes.pending().end() >= limits.of(Limit.PENDING_CHANGES)) {
            if (!(wanted instanceof PendingChange.NewState) || !levels.has(Behaviour.EXPIRING_REQUESTS)) {
                return RejectReason.CAPACITY;
            }
            // Beyond the capacity, each scope has at most one request to resume.
            dropResumes(scopes.get(wanted.scope(), wanted.scopeId()), TradingState.HALTED, sessions.person(sessionId));
        }
        final PendingChange change = changes.add(sessions.person(sessionId), wanted);
        scheduleExpiry(change.changeId());
        out.changeProposed(change);
        return RejectReason.SECOND_PERSON;
    }

    /** Requests from before {@link Behaviour#EXPIRING_REQUESTS} get their full lifetime when the level is raised. */
    public void scheduleExpiries() {
        for (int i = 0; i < changes.pending().end(); i++) {
            scheduleExpiry(changes.pending().get(i).changeId());
        }
    }

    private void scheduleExpiry(long changeId) {
        if (levels.has(Behaviour.EXPIRING_REQUESTS) && timers.find(TimerKind.CHANGE_EXPIRY, changeId) == Timers.NONE) {
            timers.scheduleBeyondCapacity(clock.nowNs() + LIFETIME_NS, TimerKind.CHANGE_EXPIRY, changeId);
        }
    }

    public void onExpiry(long changeId) {
        remove(changeId);
        out.changeResolved(changeId, false, EXPIRY);
    }

    /** Another person consents, or anybody drops it. */
    public RejectReason decide(long sessionId, long changeId, boolean approved) {
        final PendingChange change = changes.find(changeId);
        if (change == null) {
            return RejectReason.UNKNOWN_CHANGE;
        }
        final String person = sessions.person(sessionId);
        if (approved && person.equals(change.person()) && !scopes.allows(RiskLimit.SINGLE_OPERATOR)) {
            return RejectReason.SAME_PERSON;
        }
        remove(changeId);
        out.changeResolved(changeId, approved, person);
        return approved ? apply(change) : RejectReason.NONE;
    }

    /** Drops the requests to resume the whole cell, so that one from before a loss of records cannot end the recovery's halt. */
    public void dropResumes() {
        dropResumes(scopes.total(), TradingState.HALTED, "recovery");
    }

    private void dropResumes(RiskScope scope, TradingState state, String person) {
        final Slots<PendingChange> before = changes.pending();
        for (int i = 0; i < before.end(); i++) {
            if (before.get(i).wanted() instanceof PendingChange.NewState to
                    && to.scope() == scope.kind()
                    && to.scopeId() == scope.id()
                    && state.isNarrowerThan(to.state())) {
                drop(before.get(i), person);
            }
        }
    }

    /** A request carries all of a shard's limits, so its approval would also undo those that are tightened now. */
    private void dropLooserLimits(RiskScope shard, long[] values, String person) {
        final Slots<PendingChange> before = changes.pending();
        for (int i = 0; i < before.end(); i++) {
            if (before.get(i).wanted() instanceof PendingChange.NewShardLimits to
                    && to.scopeId() == shard.id()
                    && undoesTightening(to, shard, values)) {
                drop(before.get(i), person);
            }
        }
    }

    private static boolean undoesTightening(PendingChange.NewShardLimits request, RiskScope shard, long[] values) {
        for (int i = 0; i < values.length; i++) {
            if (LIMITS[i].isLooser(values[i], shard.limits().of(LIMITS[i]))
                    && LIMITS[i].isLooser(values[i], request.values()[i])) {
                return true;
            }
        }
        return false;
    }

    private void drop(PendingChange change, String person) {
        remove(change.changeId());
        out.changeResolved(change.changeId(), false, person);
    }

    private RejectReason apply(PendingChange change) {
        final PendingChange.Wanted wanted = change.wanted();
        if (wanted instanceof PendingChange.Adjustment by) {
            return corrections.adjust(by.scopeId(), by.assetId(), by.amountUnits(), change.changeId());
        }
        if (wanted instanceof PendingChange.LedgerChange toLedger) {
            return corrections.apply(toLedger, change.changeId());
        }
        final RiskScope scope = scopes.get(wanted.scope(), wanted.scopeId());
        if (wanted instanceof PendingChange.NewState to) {
            supervision.set(scope, to.state(), StateCause.COMMAND);
        } else if (wanted instanceof PendingChange.NewLimit to) {
            apply(scope, to.limit(), to.value());
        } else if (wanted instanceof PendingChange.NewShardLimits to) {
            applyAll(scope, to.values());
        } else if (wanted instanceof TermsChange to) {
            terms.apply(to);
            return venues == null ? RejectReason.NONE : venues.onApproved(to, change.changeId());
        }
        return RejectReason.NONE;
    }

    private void applyAll(RiskScope shard, long[] values) {
        for (int i = 0; i < values.length; i++) {
            apply(shard, LIMITS[i], values[i]);
        }
    }

    private void apply(RiskScope scope, RiskLimit limit, long value) {
        final long oldValue = scope.limits().of(limit);
        if (oldValue == value) {
            return;
        }
        scope.set(limit, value);
        out.riskLimitChanged(scope, limit, oldValue, value);
        if (LossReview.isReviewed(limit)) {
            lossReview.ensureRunning();
        } else if (limit == RiskLimit.BACKSTOP_PPM || limit == RiskLimit.RESTING_ENTRIES) {
            supervision.reviewBackstops();
        }
    }

    private void remove(long changeId) {
        timers.cancel(timers.find(TimerKind.CHANGE_EXPIRY, changeId));
        changes.remove(changeId);
    }

    public PendingChanges state() {
        return changes;
    }
}
