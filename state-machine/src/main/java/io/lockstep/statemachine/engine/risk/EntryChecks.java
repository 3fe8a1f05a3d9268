package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import io.lockstep.statemachine.engine.venue.SharedLeverage;

/** Checks an order that adds risk against an announced delisting or unreadable rules, and against the leverage at the venue. */
record EntryChecks(EngineClock clock, RiskScopes scopes, Levels levels, Checks checks) {
    RejectReason check(CheckedOrder order) {
        final Shard shard = order.shard();
        if (shard.instrument().rejectsEntries(levels)) {
            checks.flag(Check.LISTED, false);
            return RejectReason.DELISTING;
        }
        return shard.instrument().kind().isSpot()
                ? RejectReason.NONE
                : leverage(shard, order.strategyId, order.hedgeRole());
    }

    private RejectReason leverage(Shard shard, int strategyId, HedgeRole role) {
        final LeverageRequest request = shard.leverageRequest();
        final boolean isRequested = request.exists() && SharedLeverage.appliesTo(shard, strategyId, role);
        if (isRequested
                && !checks.flag(
                        Check.LEVERAGE_SET,
                        request.isPending() ? clock.nowNs() < request.deadlineNs() : request.isMetBy(shard))) {
            return request.isPending() ? RejectReason.LEVERAGE_PENDING : RejectReason.LEVERAGE_DIFFERS;
        }
        final long max = RiskLimit.MAX_LEVERAGE.tightestOf(scopes.of(shard, strategyId));
        final int leverage = isRequested ? request.leverage() : shard.leverage();
        if (max == RiskLimit.NONE) {
            return RejectReason.NONE;
        } else if (!checks.flag(Check.MARGIN_KNOWN, leverage > 0)) {
            return RejectReason.MARGIN_UNKNOWN;
        }
        return checks.atMost(Check.LEVERAGE, leverage, max) ? RejectReason.NONE : RejectReason.LEVERAGE_LIMIT;
    }
}
