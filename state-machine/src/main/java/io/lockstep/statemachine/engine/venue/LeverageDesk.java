package io.lockstep.statemachine.engine.venue;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.Leases;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioAgenda;
import io.lockstep.statemachine.engine.portfolio.PortfolioHost;
import io.lockstep.statemachine.engine.risk.ChangeDesk;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.TermsChange;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.jspecify.annotations.Nullable;

/** Passes requests for leverage to the lease holder until it reports a result. Repeating one at the venue is harmless. */
public final class LeverageDesk implements PortfolioAgenda.LeverageRequests {
    public static final String UNAVAILABLE = "setting leverage needs behaviour level 9: run lockstep command upgrade";

    private final EngineState state;
    private final ChangeDesk changes;
    private final Leases leases;
    private final OrderWorker worker;
    private final Outputs out;

    LeverageDesk(EngineState state, Leases leases, OrderWorker worker, Outputs out, ChangeDesk changes) {
        this.changes = changes;
        this.state = state;
        this.leases = leases;
        this.worker = worker;
        this.out = out;
    }

    /** A change that puts more of the wallet at risk than the venue's current settings needs approval. */
    public RejectReason onOperator(long sessionId, Shard shard, MarginMode mode, int leverage) {
        final TermsChange.Leverage change = new TermsChange.Leverage(shard.shardId(), mode, leverage);
        if (shard.instrument().kind().isSpot() || leverage > LeverageRequest.MAX_LEVERAGE) {
            return RejectReason.INVALID_VALUE;
        } else if (exceedsLimit(shard, Owner.OPERATOR, leverage)) {
            return RejectReason.LEVERAGE_LIMIT;
        }
        if (endangersTrade(shard, change)) {
            return RejectReason.IN_USE;
        }
        final LeverageRequest request = shard.leverageRequest();
        final boolean loosens = leverage == 0
                ? request.exists() && !request.isMetBy(shard)
                : shard.leverage() > 0 && risksMore(change, shard.marginMode(), shard.leverage());
        return loosens ? changes.propose(sessionId, change) : apply(change);
    }

    private static boolean risksMore(TermsChange.Leverage change, MarginMode mode, int leverage) {
        return change.leverage() > leverage || (change.mode() == MarginMode.CROSS && mode != MarginMode.CROSS);
    }

    /** Whether it would put more at risk than a strategy with an open trade has requested. */
    private boolean endangersTrade(Shard shard, TermsChange.Leverage change) {
        final LeverageRequest request = shard.leverageRequest();
        return change.leverage() != 0
                && (request.isPending()
                        ? risksMore(change, request.mode(), request.leverage())
                        : risksMore(change, shard.marginMode(), shard.leverage()))
                && SharedLeverage.isUsedByOthers(state.shards(), shard, Owner.OPERATOR);
    }

    RejectReason apply(TermsChange.Leverage change) {
        final Shard shard = state.shards().get(change.scopeId());
        if (exceedsLimit(shard, Owner.OPERATOR, change.leverage())) {
            return RejectReason.LEVERAGE_LIMIT;
        }
        if (endangersTrade(shard, change)) {
            return RejectReason.IN_USE;
        }
        final Shard other = SharedLeverage.otherSide(state.shards(), shard);
        if (other != null && (SharedLeverage.hasStrategyRequest(shard) || SharedLeverage.hasStrategyRequest(other))) {
            applyTo(other, change); // a strategy's request is on both sides, and would compete with this one
        }
        applyTo(shard, change);
        return RejectReason.NONE;
    }

    private void applyTo(Shard shard, TermsChange.Leverage change) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            // A strategy keeps a request that risks less, and repeats it with its next entry.
            if (owner.hasInheritedLeverage()) {
                owner.setLeverage(MarginMode.CROSS, 0);
            } else if (owner.leverage() != 0
                    && (change.leverage() == 0 || !risksMore(change, owner.marginMode(), owner.leverage()))) {
                owner.setLeverage(change.mode(), change.leverage());
            }
        }
        begin(shard, change.mode(), change.leverage());
        send(shard);
        releaseEntries(shard);
    }

    /**
     * A strategy may repeat its request on every bar. One that has failed is sent again at most once a minute.
     *
     * @throws IllegalStateException below the behaviour level, or on spot
     */
    @Override
    public void onStrategy(Shard shard, int strategyId, MarginMode mode, int leverage) {
        if (!state.levels().has(Behaviour.VENUE_EVENTS)) {
            throw new IllegalStateException(UNAVAILABLE);
        } else if (shard.instrument().kind().isSpot()) {
            throw new IllegalStateException(
                    "leverage needs a derivative, but " + shard.instrument().symbol() + " is a spot pair");
        }
        if (state.levels().has(Behaviour.OWNED_MONEY)) {
            shard.owners().get(strategyId).setLeverage(mode, leverage);
        }
        if (SharedLeverage.isBlocked(state.shards(), shard, strategyId)) {
            return;
        }
        final LeverageRequest request = shard.leverageRequest();
        if (request.isFor(mode, leverage)
                && (request.isPending()
                        || request.isMetBy(shard)
                        || state.clock().nowNs() < request.deadlineNs())) {
            return;
        }
        begin(shard, mode, leverage);
        if (exceedsLimit(shard, strategyId, leverage) || widensOwnLimits(shard, strategyId, leverage)) {
            request.finish(LeverageRequest.ABOVE_LIMIT);
        }
        send(shard);
        final Shard other = SharedLeverage.otherSide(state.shards(), shard);
        if (other != null
                && request.isPending()
                && !other.leverageRequest().isFor(mode, leverage)
                && state.levels().has(Behaviour.OWNED_MONEY)) {
            begin(other, mode, leverage); // its entries must wait for the change too
            send(other);
        }
    }

    /** A constructor also runs when a snapshot is loaded, so it must change nothing. A strategy that is not running is ignored. */
    @Override
    public void onTickStrategy(PortfolioHost host, int strategyId, Shard shard, MarginMode mode, int leverage) {
        final StrategySlot slot = state.strategies().find(strategyId);
        if (slot == null || slot.context().host() != host) {
            throw new IllegalStateException("a constructor cannot set the leverage: call leverage in onStart");
        } else if (state.strategies().mayPropose(strategyId)) {
            onStrategy(shard, strategyId, mode, leverage);
        }
    }

    private boolean exceedsLimit(Shard shard, int strategyId, int leverage) {
        final long max = RiskLimit.MAX_LEVERAGE.tightestOf(state.scopes().of(shard, strategyId));
        return max != RiskLimit.NONE && leverage > max;
    }

    /** These limits divide by the leverage, so a strategy may raise it only up to a bound that an operator has set. */
    private boolean widensOwnLimits(Shard shard, int strategyId, int leverage) {
        final RiskScope[] scopes = state.scopes().of(shard, strategyId);
        return leverage > Math.max(1, shard.leverage())
                && RiskLimit.MAX_LEVERAGE.tightestOf(scopes) == RiskLimit.NONE
                && (RiskLimit.FUNDS_UNITS.tightestOf(scopes) != RiskLimit.NONE
                        || RiskLimit.MARGIN_USE_PPM.tightestOf(scopes) != RiskLimit.NONE);
    }

    private void begin(Shard shard, MarginMode mode, int leverage) {
        shard.leverageRequest()
                .set(
                        shard.leverageRequest().id() + 1,
                        mode,
                        leverage,
                        state.clock().nowNs());
        shard.account().markLeverageRequested();
    }

    /** The result of a superseded request is ignored. */
    public RejectReason onResult(long sessionId, Shard shard, long epoch, long requestId, int code) {
        if (!leases.isHolder(shard.account(), sessionId, epoch)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        if (shard.leverageRequest().awaitsResult() && shard.leverageRequest().id() == requestId) {
            shard.leverageRequest().finish(code);
            releaseEntries(shard);
        }
        return RejectReason.NONE;
    }

    /** Starting one order can end others, so the search restarts after each. */
    private void releaseEntries(Shard shard) {
        long lastId = 0;
        SyntheticOrder order = shard.orders().first();
        while (order != null && !shard.leverageRequest().isPending()) {
            if (order.orderId() > lastId && order.isReady() && order.reason() == RejectReason.LEVERAGE_PENDING) {
                lastId = order.orderId();
                worker.checkAndStart(order);
                order = shard.orders().first();
            } else {
                order = order.nextInShard();
            }
        }
    }

    /** A new lease holder needs every request, and the current one those that it may have missed. */
    public void resend(Account account, boolean isNewLease) {
        for (int id = 0; account.hasLeverageRequests() && id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null
                    && shard.account() == account
                    && shard.leverageRequest().id() > 0) {
                retryIfRejected(shard);
                if (isNewLease || shard.leverageRequest().awaitsResult() || orderMode(shard) != shard.marginMode()) {
                    send(shard);
                }
            }
        }
    }

    /** The cause of a rejection can pass, such as a resting stop. So the request is repeated once a minute, while the limits permit it. */
    private void retryIfRejected(Shard shard) {
        final LeverageRequest request = shard.leverageRequest();
        final long nowNs = state.clock().nowNs();
        if (request.code() != 0
                && request.code() != LeverageRequest.ABOVE_LIMIT
                && !request.awaitsResult()
                && nowNs >= request.deadlineNs()
                && !request.isMetBy(shard)
                && !shard.isRetired()
                && !exceedsLimit(shard, Owner.OPERATOR, request.leverage())
                && state.levels().has(Behaviour.KEPT_LEVERAGE)) {
            request.retry(request.id() + 1, nowNs, request.code());
        }
    }

    private void send(Shard shard) {
        if (shard.account().isLeased()) {
            out.leaseLeverage(shard, orderMode(shard));
        }
    }

    /**
     * The mode with which a new lease holder starts, or null if none was ever requested. A pending request has not
     * changed the mode yet: the gateway must first check that no position or order uses the current one.
     */
    public static @Nullable MarginMode modeAtTakeover(Shard shard) {
        final LeverageRequest request = shard.leverageRequest();
        if (request.id() == 0) {
            return null;
        }
        return request.awaitsResult() ? shard.marginMode() : orderMode(shard);
    }

    private static MarginMode orderMode(Shard shard) {
        final LeverageRequest request = shard.leverageRequest();
        return request.exists() && request.code() == 0 ? request.mode() : shard.marginMode();
    }

    public RejectReason onQuery(long sessionId, Shard shard) {
        out.marginInfo(sessionId, shard.shardId(), new Margins(state).status(shard));
        return RejectReason.NONE;
    }
}
