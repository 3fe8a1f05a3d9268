package io.lockstep.statemachine.engine.risk;

import static io.lockstep.statemachine.engine.Money.PPM;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;

/** Checks an order that adds risk on a derivative against the limits on margin use and liquidation distance. */
final class MarginChecks {
    private final RiskScopes scopes;
    private final Margins margins;
    private final Levels levels;
    private final Checks checks;

    MarginChecks(RiskScopes scopes, Margins margins, Levels levels, Checks checks) {
        this.scopes = scopes;
        this.margins = margins;
        this.levels = levels;
        this.checks = checks;
    }

    RejectReason check(CheckedOrder order) {
        final Shard shard = order.shard();
        final long maxUsePpm = limit(order, RiskLimit.MARGIN_USE_PPM, Scope.ACCOUNT);
        final long minDistancePpm = limit(order, RiskLimit.LIQUIDATION_DISTANCE_PPM, Scope.SHARD);
        final boolean isLimited = maxUsePpm != RiskLimit.NONE || minDistancePpm != RiskLimit.NONE;
        if (isLimited && levels.has(Behaviour.ENFORCED_LIMITS)) {
            if (!checks.flag(Check.MARGIN_KNOWN, margins.isKnown(shard))) {
                return RejectReason.MARGIN_UNKNOWN;
            }
        } else if (shard.isMarginReported()
                || shard.leverage() == 0
                || !shard.accounts().isWalletKnown()) {
            // Without a limit the venue decides: it may accept collateral in other assets, which the equity here leaves
            // out.
            return RejectReason.NONE;
        }
        final RejectReason reason = use(order, maxUsePpm);
        return reason == RejectReason.NONE && minDistancePpm != RiskLimit.NONE
                ? distance(order, minDistancePpm)
                : reason;
    }

    /** @param legacyScope the only scope in which the limit counts below {@link Behaviour#ENFORCED_LIMITS} */
    private long limit(CheckedOrder order, RiskLimit limit, Scope legacyScope) {
        if (order.restoresBalance) {
            return RiskLimit.NONE;
        }
        final RiskScope[] all = scopes.of(order.shard(), order.strategyId);
        return levels.has(Behaviour.ENFORCED_LIMITS)
                ? limit.tightestOf(all)
                : all[legacyScope.ordinal()].limits().of(limit);
    }

    private RejectReason use(CheckedOrder order, long maxPpm) {
        final long equity = margins.equityUnits(order.shard());
        final long needed = margins.initialUnits(order.shard(), order.side(), order.additionalLots());
        if (equity == Money.OVERFLOW || needed == Money.OVERFLOW) {
            return RejectReason.STALE_VALUATION;
        }
        final long allowed = maxPpm == RiskLimit.NONE ? equity : Money.multiplyDivide(Math.max(0, equity), maxPpm, PPM);
        return checks.show(Check.MARGIN, needed, allowed, allowed != Money.OVERFLOW && needed <= allowed)
                ? RejectReason.NONE
                : RejectReason.MARGIN;
    }

    private RejectReason distance(CheckedOrder order, long minPpm) {
        final long distancePpm = levels.has(Behaviour.ENFORCED_LIMITS)
                ? margins.liquidationDistanceAfterPpm(order.shard(), order.side(), order.additionalLots())
                : margins.liquidationDistancePpm(order.shard());
        final boolean isKnown = distancePpm != Money.OVERFLOW;
        if (checks.show(Check.LIQUIDATION_DISTANCE, distancePpm, minPpm, isKnown && distancePpm >= minPpm)) {
            return RejectReason.NONE;
        }
        return isKnown ? RejectReason.LIQUIDATION_DISTANCE : RejectReason.STALE_VALUATION;
    }
}
