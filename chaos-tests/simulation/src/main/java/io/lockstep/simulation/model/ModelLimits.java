package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which limits can be evaluated in which scope. */
final class ModelLimits {
    private static final Set<RiskLimit> OF_MARGIN =
            EnumSet.of(RiskLimit.MARGIN_USE_PPM, RiskLimit.LIQUIDATION_DISTANCE_PPM);
    private static final Set<RiskLimit> OF_AMOUNTS = EnumSet.of(
            RiskLimit.GROSS_EXPOSURE_UNITS,
            RiskLimit.NET_EXPOSURE_UNITS,
            RiskLimit.FUNDS_UNITS,
            RiskLimit.DAILY_LOSS_UNITS,
            RiskLimit.DRAWDOWN_UNITS);

    private ModelLimits() {}

    static RejectReason whyNotEvaluable(ModelWorld world, ModelScope scope, RiskLimit limit) {
        if (OF_MARGIN.contains(limit)) {
            final List<ModelShard> derivatives = shards(world, scope)
                    .filter(shard -> !shard.instrument.isSpot())
                    .toList();
            if (derivatives.isEmpty()) {
                return RejectReason.LIMIT_NOT_APPLICABLE;
            }
            return derivatives.stream().anyMatch(world.margins::isKnown)
                    ? RejectReason.NONE
                    : RejectReason.MARGIN_UNKNOWN;
        }
        if (OF_AMOUNTS.contains(limit)) {
            final Set<String> assets = settleAssets(world, scope);
            final boolean addUp = world.values.reportingAsset == null
                    ? assets.size() <= 1
                    : assets.stream().allMatch(world.values::hasPrice);
            return addUp ? RejectReason.NONE : RejectReason.MIXED_ASSETS;
        }
        return limit == RiskLimit.DIFFERENCE_UNITS && scope.kind != Scope.ACCOUNT
                ? RejectReason.LIMIT_NOT_APPLICABLE
                : RejectReason.NONE;
    }

    /** Whether a new shard that settles in an asset would bring a new unit into a limit on amounts. */
    static boolean wouldMixAssets(ModelWorld world, int account, String asset) {
        return Stream.of(world.total, world.operators, world.accountScopes.get(account))
                .filter(scope -> scope != null && OF_AMOUNTS.stream().anyMatch(scope::has))
                .map(scope -> settleAssets(world, scope))
                .anyMatch(assets -> world.values.reportingAsset == null
                        ? !assets.isEmpty() && !assets.contains(asset)
                        : !world.values.hasPrice(asset));
    }

    /** The values of a limit in the scopes of an order that have it. */
    static List<Long> valuesOf(ModelWorld world, ModelShard shard, int strategy, RiskLimit limit) {
        return world.scopesOf(shard, strategy).stream()
                .filter(scope -> scope.has(limit))
                .map(scope -> scope.limit(limit))
                .toList();
    }

    private static Set<String> settleAssets(ModelWorld world, ModelScope scope) {
        return shards(world, scope).map(shard -> shard.instrument.settleAsset()).collect(Collectors.toSet());
    }

    private static Stream<ModelShard> shards(ModelWorld world, ModelScope scope) {
        return world.shards.values().stream().filter(shard -> world.values.isWithin(shard, scope));
    }
}
