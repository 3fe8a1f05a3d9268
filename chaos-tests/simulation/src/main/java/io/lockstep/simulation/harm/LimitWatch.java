package io.lockstep.simulation.harm;

import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.TradingState;

/** No entry is sent whose fill alone would exceed a limit on positions or exposure. */
record LimitWatch(Evidence evidence) {
    /** The cell may value a hedged leg by its partner, which can be this part away after a jump. */
    private static final long PRICE_DIVISOR = 20;

    void check(SyntheticOrder order, EngineState state) {
        final int side = order.side().sign();
        final long netLots = side * order.shard().position().lots();
        if (order.role() != OrderRole.ENTRY
                || order.hedgeRole() == HedgeRole.HEDGE
                || netLots < 0
                || side * evidence.lots(Owner.of(order)) < 0) {
            return;
        }
        for (RiskScope scope : state.scopes().of(order.shard(), order.strategyId())) {
            long grossUnits = 0;
            long netUnits = 0;
            for (TradedMarket market : evidence.markets().all()) {
                final long units = evidence.pnl()
                                .sum(
                                        market.id(),
                                        each -> isIn(each, scope)
                                                ? evidence.pnl().units(each)
                                                : 0)
                        + (market.id() == order.shard().shardId()
                                ? side * order.leavesLots() * market.unitsPerLot()
                                : 0);
                final long valueUnits = market.valueOfUnits(PnlWatch.ticks(state, market.id()), units);
                grossUnits += Math.abs(valueUnits);
                netUnits += side * valueUnits;
            }
            require(order, scope, RiskLimit.MAX_ORDER_LOTS, order.leavesLots());
            require(order, scope, RiskLimit.MAX_POSITION_LOTS, netLots + order.leavesLots());
            require(order, scope, RiskLimit.GROSS_EXPOSURE_UNITS, grossUnits - grossUnits / PRICE_DIVISOR);
            require(order, scope, RiskLimit.NET_EXPOSURE_UNITS, netUnits - grossUnits / PRICE_DIVISOR);
            if (scope.state() == TradingState.REDUCING) {
                evidence.fail(
                        Checker.HALT, Owner.of(order) + " enters, although its " + scope.kind() + " may only reduce");
            }
        }
    }

    private boolean isIn(Owner owner, RiskScope scope) {
        return owner.isIn(scope.kind(), scope.id(), evidence.markets());
    }

    private void require(SyntheticOrder order, RiskScope scope, RiskLimit limit, long value) {
        if (scope.limits().has(limit) && value > scope.limits().of(limit)) {
            evidence.fail(
                    Checker.LIMITED,
                    "entry %d of %s reaches %d, although %s of its %s is %d"
                            .formatted(
                                    order.orderId(),
                                    Owner.of(order),
                                    value,
                                    limit,
                                    scope.kind(),
                                    scope.limits().of(limit)));
        }
    }
}
