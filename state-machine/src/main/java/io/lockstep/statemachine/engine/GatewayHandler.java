package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.ledger.Reconciliation;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.Executions;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.Leases;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.SpotFunds;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.time.EngineClock;
import org.agrona.collections.IntArrayList;

/**
 * What order gateways say. Facts are facts, whoever reports them; claims about what a gateway alone knows are the lease
 * holder's.
 */
final class GatewayHandler implements GatewayInputs {
    private final Levels levels;
    private final Slots<Account> accounts;
    private final Slots<Shard> shards;
    private final Leases leases;
    private final Executions executions;
    private final Reconciliation reconciliation;
    private final Supervision supervision;
    private final Recovery recovery;
    private final SpotFunds funds;
    private final EngineClock clock;

    GatewayHandler(
            EngineState state,
            Leases leases,
            Executions executions,
            Reconciliation reconciliation,
            Supervision supervision,
            Recovery recovery,
            SpotFunds funds) {
        this.funds = funds;
        levels = state.levels();
        accounts = state.accounts();
        shards = state.shards();
        clock = state.clock();
        this.leases = leases;
        this.executions = executions;
        this.reconciliation = reconciliation;
        this.supervision = supervision;
        this.recovery = recovery;
    }

    @Override
    public RejectReason onLeaseRequest(
            long sessionId,
            int accountId,
            int gatewayId,
            VenueEnvironment environment,
            SendHistory history,
            boolean supportsOwnerTags) {
        final Account account = accounts.find(accountId);
        if (account != null && history.journalSinceNs() > 0 && levels.has(Behaviour.SAFE_RECOVERY)) {
            recovery.review(gatewayId, history);
            if (leases.isAvailable(account, gatewayId)) {
                recovery.beforeGrant(sessionId, account);
            }
        }
        if (account != null && account.ownerTagsSinceEpoch() != 0 && !supportsOwnerTags) {
            return RejectReason.LEVEL_UNKNOWN; // it would look attempts up under other ids
        }
        final long epochBefore = account == null ? 0 : account.epoch();
        final RejectReason reason = leases.request(sessionId, accountId, gatewayId, environment);
        if (account != null && account.epoch() != epochBefore) {
            beginOwnerTags(account, supportsOwnerTags);
        }
        return reason;
    }

    private void beginOwnerTags(Account account, boolean isSupported) {
        if (isSupported && account.ownerTagsSinceEpoch() == 0 && levels.has(Behaviour.OWNED_POSITIONS)) {
            account.setOwnerTagsSinceEpoch(account.epoch());
        }
    }

    @Override
    public RejectReason onLeaseRenew(
            long sessionId,
            int accountId,
            long epoch,
            long acknowledgedSequence,
            VenueEnvironment environment,
            IntArrayList killFiles,
            boolean supportsOwnerTags) {
        final RejectReason reason = leases.renew(sessionId, accountId, epoch, acknowledgedSequence, environment);
        if (reason == RejectReason.NONE) {
            if (levels.has(Behaviour.PROTECTED_POSITIONS)) {
                accounts.get(accountId).killFiles().clear();
                accounts.get(accountId).killFiles().addAll(killFiles);
            }
            beginOwnerTags(accounts.get(accountId), supportsOwnerTags);
            recovery.onRenewed(accounts.get(accountId));
        }
        return reason;
    }

    @Override
    public RejectReason onLeaseRelease(long sessionId, int accountId, long epoch) {
        return leases.release(sessionId, accountId, epoch);
    }

    @Override
    public RejectReason onOutboxResume(long sessionId, int accountId, long epoch, long acknowledgedSequence) {
        return leases.resume(sessionId, accountId, epoch, acknowledgedSequence);
    }

    @Override
    public RejectReason onExecutionReport(long sessionId, ExecutionReport report) {
        final Shard shard = shards.find(report.shardId());
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        // An older gateway that has not noticed the end of its lease takes ids with owners for foreign ones.
        final long taggedEpoch = shard.account().ownerTagsSinceEpoch();
        final boolean mayMisread = report.orderId() == 0 && taggedEpoch != 0 && report.epoch() < taggedEpoch;
        if ((report.kind().isClaim() || mayMisread) && !leases.isHolder(shard.account(), sessionId, report.epoch())) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        final boolean isFill = report.kind() == ExecutionKind.FILL;
        final RejectReason reason = isFill ? executions.onFill(shard, report) : executions.onReport(shard, report);
        if (reason == RejectReason.NONE) {
            recovery.onApplied(shard.account(), report);
        }
        return reason;
    }

    @Override
    public RejectReason onFunding(int shardId, long transactionId, long amountUnits, long venueTimeNs) {
        final Shard shard = shards.find(shardId);
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        final long paidNs = clock.orWallNs(venueTimeNs);
        return reconciliation.onFunding(
                fundedSide(shard, amountUnits, paidNs), transactionId, amountUnits, venueTimeNs, paidNs);
    }

    /**
     * Venues report funding by symbol. If both of its sides were open, the signs of the amount and the rate select one.
     * They also do if no position is known, because it was closed before a level raise or its fill is still missing.
     */
    private Shard fundedSide(Shard reported, long amountUnits, long paidNs) {
        if (reported.positionSide() == PositionSide.NET || !levels.has(Behaviour.HEDGED_FUNDING)) {
            return reported;
        }
        final boolean isOfLong =
                (amountUnits < 0) == (reported.owners().funding().ratePpbAt(paidNs) >= 0);
        final boolean wasFlat = reported.owners().funding().paidSide(paidNs) == 0;
        Shard funded = reported;
        for (int id = 0; id < shards.end(); id++) {
            final Shard other = shards.find(id);
            if (other == null || other.book() != reported.book() || other.account() != reported.account()) {
                continue;
            }
            final int side = other.owners().funding().paidSide(paidNs);
            if (side != 0 && (wasFlat || (side > 0) == isOfLong)) {
                return other;
            }
            if (wasFlat
                    && other.owners().funding().isByTime()
                    && other.positionSide() == (isOfLong ? PositionSide.LONG : PositionSide.SHORT)) {
                funded = other;
            }
        }
        return funded;
    }

    @Override
    public RejectReason onTransfer(
            long sessionId,
            int accountId,
            long epoch,
            long transactionId,
            long amountUnits,
            long assetHead,
            int assetTail,
            long venueTimeNs) {
        final Account account = accounts.find(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (account.isLeased()
                && !leases.isHolder(account, sessionId, epoch)
                && levels.has(Behaviour.HOLDER_TRANSFERS)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        return reconciliation.onTransfer(account, transactionId, amountUnits, assetHead, assetTail, venueTimeNs);
    }

    @Override
    public RejectReason onBalance(
            long sessionId,
            int accountId,
            long epoch,
            long walletUnits,
            boolean isSettled,
            long assetHead,
            int assetTail) {
        final Account account = accounts.find(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!leases.isHolder(account, sessionId, epoch)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        if (isSettled) {
            recovery.onCompared(account);
        }
        return reconciliation.onBalance(account, assetHead, assetTail, walletUnits, isSettled);
    }

    @Override
    public RejectReason onGateClosed(long sessionId, int accountId, long epoch) {
        final Account account = accounts.find(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!leases.isHolder(account, sessionId, epoch)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        supervision.halt(account, StateCause.GATE_CLOSED);
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onPosition(long sessionId, int shardId, long epoch, long positionLots, boolean isSettled) {
        final Shard shard = shards.find(shardId);
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        if (!leases.isHolder(shard.account(), sessionId, epoch)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        if (isSettled) {
            recovery.onCompared(shard.account());
        }
        return reconciliation.onPosition(shard, positionLots, isSettled);
    }

    @Override
    public RejectReason onMargin(
            long sessionId, int shardId, long epoch, MarginMode mode, int leverage, MarginBrackets brackets) {
        final Shard shard = shards.find(shardId);
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        if (!leases.isHolder(shard.account(), sessionId, epoch)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        if (!shard.permitsLeverage(leverage) || brackets.size() == 0) {
            return RejectReason.INVALID_VALUE;
        }
        if (levels.has(
                Behaviour.ENFORCED_LIMITS)) { // the gateway repeats its report, so it arrives after an upgrade too
            shard.setMargin(mode, leverage);
            shard.setReportedBrackets(brackets);
        }
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onSpotFunds(
            long sessionId, int shardId, long epoch, long takerFeePpm, long lockedUnits, boolean isSettled) {
        final Shard shard = shards.find(shardId);
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        if (!leases.isHolder(shard.account(), sessionId, epoch)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        if (!shard.instrument().kind().isSpot()
                || takerFeePpm >= Money.PPM
                || Math.min(takerFeePpm, lockedUnits) < Shard.NOT_REPORTED) {
            return RejectReason.INVALID_VALUE;
        }
        if (takerFeePpm != Shard.NOT_REPORTED && levels.has(Behaviour.SHARED_WALLETS)) {
            shard.setReportedFeePpm(takerFeePpm);
        }
        if (lockedUnits != Shard.NOT_REPORTED && levels.has(Behaviour.SHARED_WALLETS)) {
            funds.onLocked(shard, lockedUnits, isSettled);
        }
        return RejectReason.NONE;
    }
}
