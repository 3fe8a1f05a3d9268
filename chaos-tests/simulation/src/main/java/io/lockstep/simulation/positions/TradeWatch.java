package io.lockstep.simulation.positions;

import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.SimulatedStrategies;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.Set;
import java.util.TreeSet;

/** Checks {@link Checker#MANAGED} after every input, from its own record of when each trade began and ended. */
final class TradeWatch {
    private final ClusterObserver observer;
    private final long[] lots = new long[TradedWorld.SHARDS];
    private final int[] sides = new int[TradedWorld.SHARDS];
    private final long[] changedNs = new long[TradedWorld.SHARDS];
    private long lastOrderId;

    TradeWatch(ClusterObserver observer) {
        this.observer = observer;
    }

    void onApplied(EngineState state) {
        final StrategySlot slot = state.strategies().find(Traders.MANAGED);
        final StrategyPortfolio portfolio = slot == null ? null : slot.portfolio();
        if (portfolio == null) {
            return;
        }
        final long nowNs = state.clock().nowNs();
        final Set<Integer> occupied = new TreeSet<>();
        for (PortfolioLeg leg : portfolio.legs()) {
            final int id = leg.shard().shardId();
            if (leg.side() != sides[id] && leg.lots() != lots[id]) {
                sides[id] = leg.side();
                changedNs[id] = nowNs;
            }
            lots[id] = leg.lots();
            if (leg.side() != 0) {
                occupied.add(id);
            }
        }
        for (SyntheticOrder order : Owner.openOrders(state)) {
            if (order.strategyId() == Traders.MANAGED) {
                check(order, nowNs - changedNs[order.shard().shardId()], occupied);
            }
        }
    }

    /** @param sinceNs the time since the order's position was opened or closed */
    private void check(SyntheticOrder order, long sinceNs, Set<Integer> occupied) {
        final int shardId = order.shard().shardId();
        final OrderType type = order.terms().type();
        final boolean isEntry = !type.isTriggered()
                && !order.role().reduces()
                && occupied.add(shardId)
                && order.orderId() > lastOrderId;
        lastOrderId = Math.max(lastOrderId, order.orderId());
        if (isEntry && occupied.size() > SimulatedStrategies.MAX_POSITIONS) {
            report(order, "exceeds the limit on open positions");
        } else if (isEntry && sides[shardId] == 0 && sinceNs < SimulatedStrategies.COOLDOWN.toNanos()) {
            report(order, "enters during a cooldown");
        } else if (type == OrderType.TAKE_PROFIT_MARKET
                && order.isArmed()
                && sides[shardId] != 0
                && order.shard().book().twiceMidTicks() > 0
                && sinceNs > SimulatedStrategies.MAX_AGE.toNanos()) {
            report(order, "still waits for the profit target of a younger trade");
        }
    }

    private void report(SyntheticOrder order, String problem) {
        observer.onViolation(Checker.MANAGED, "order " + order.orderId() + " of " + Owner.of(order) + " " + problem);
    }
}
