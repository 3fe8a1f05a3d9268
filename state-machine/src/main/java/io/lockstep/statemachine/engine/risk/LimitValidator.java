package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import org.jspecify.annotations.Nullable;

/** Rejects a limit that the engine could not evaluate in its scope, so that every accepted limit is enforced. */
public final class LimitValidator {
    private static final RiskLimit[] LIMITS = RiskLimit.values();

    private final Levels levels;
    private final Slots<Shard> shards;
    private final RiskScopes scopes;
    private final Portfolio portfolio;
    private final Valuation valuation;
    private final Margins margins;

    public LimitValidator(
            Levels levels,
            Slots<Shard> shards,
            RiskScopes scopes,
            Portfolio portfolio,
            Valuation valuation,
            Margins margins) {
        this.levels = levels;
        this.shards = shards;
        this.scopes = scopes;
        this.portfolio = portfolio;
        this.valuation = valuation;
        this.margins = margins;
    }

    /** Removing a limit is always possible; a value out of range is left to {@link ChangeDesk}. */
    public RejectReason checkLimit(RiskScope scope, RiskLimit limit, long value) {
        if (!levels.has(Behaviour.ENFORCED_LIMITS) || value == RiskLimit.NONE || !limit.permits(value)) {
            return RejectReason.NONE;
        }
        if (limit == RiskLimit.MARGIN_USE_PPM || limit == RiskLimit.LIQUIDATION_DISTANCE_PPM) {
            return checkMargin(scope);
        }
        if ((limit == RiskLimit.DIFFERENCE_UNITS && scope.kind() != Scope.ACCOUNT)
                || ((limit == RiskLimit.BUDGET_LIFETIME_NS || limit.isPermission()) && scope.kind() != Scope.TOTAL)) {
            return RejectReason.LIMIT_NOT_APPLICABLE;
        }
        return sumsShards(limit) && !hasOneUnit(scope) ? RejectReason.MIXED_ASSETS : RejectReason.NONE;
    }

    /** Rejects a new shard whose amounts could not be added to the others' under a limit that is set already. */
    public RejectReason checkNewShard(int accountId, int settleAssetId) {
        final boolean fits = !levels.has(Behaviour.ENFORCED_LIMITS)
                || (admits(scopes.total(), settleAssetId)
                        && admits(scopes.find(Scope.ACCOUNT, accountId), settleAssetId)
                        && admits(scopes.find(Scope.STRATEGY, SyntheticOrder.NO_STRATEGY), settleAssetId));
        return fits ? RejectReason.NONE : RejectReason.MIXED_ASSETS;
    }

    /** One shard with known margin is enough: orders on the others are rejected until theirs is known too. */
    private RejectReason checkMargin(RiskScope scope) {
        RejectReason reason = RejectReason.LIMIT_NOT_APPLICABLE;
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = within(scope, id);
            if (shard != null && !shard.instrument().kind().isSpot()) {
                if (margins.isKnown(shard)) {
                    return RejectReason.NONE;
                }
                reason = RejectReason.MARGIN_UNKNOWN;
            }
        }
        return reason;
    }

    private static boolean sumsShards(RiskLimit limit) {
        return LossReview.isReviewed(limit)
                || limit == RiskLimit.GROSS_EXPOSURE_UNITS
                || limit == RiskLimit.NET_EXPOSURE_UNITS
                || limit == RiskLimit.FUNDS_UNITS;
    }

    /** Whether all shards of a scope settle in one asset, or in assets that can be converted to the reporting asset. */
    private boolean hasOneUnit(RiskScope scope) {
        int unit = valuation.reportingAssetId();
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = within(scope, id);
            if (shard != null) {
                final int assetId = shard.instrument().settleAssetId();
                unit = unit == Assets.NONE ? assetId : unit;
                if (assetId != unit && !valuation.isConvertible(assetId)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean admits(@Nullable RiskScope scope, int assetId) {
        if (scope == null || !hasSummedLimit(scope)) {
            return true;
        }
        if (valuation.reportingAssetId() != Assets.NONE) {
            return valuation.isConvertible(assetId);
        }
        boolean isEmpty = true;
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = within(scope, id);
            if (shard != null && shard.instrument().settleAssetId() == assetId) {
                return true;
            }
            isEmpty &= shard == null;
        }
        return isEmpty;
    }

    private static boolean hasSummedLimit(RiskScope scope) {
        for (RiskLimit limit : LIMITS) {
            if (sumsShards(limit) && scope.limits().has(limit)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Shard within(RiskScope scope, int shardId) {
        final Shard shard = shards.find(shardId);
        return shard != null && portfolio.isWithin(shard, scope) ? shard : null;
    }
}
