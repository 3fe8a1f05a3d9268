package io.lockstep.simulation.positions;

import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.SimulatedStrategies;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.TradeHistory;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** Checks {@link Checker#MANAGED} for the orders of trades. In these worlds, each limit order of a portfolio belongs to a target. */
final class AdjustmentWatch {
    private final ClusterObserver observer;
    private final Map<Long, Long> firstSeenNs = new HashMap<>();

    AdjustmentWatch(ClusterObserver observer) {
        this.observer = observer;
    }

    void onApplied(EngineState state) {
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && slot.portfolio() != null) {
                for (PortfolioLeg leg : slot.portfolio().legs()) {
                    checkHistory(leg, state.levels().has(Behaviour.ADJUSTABLE_TRADES));
                    checkEntry(leg, state.scopes());
                    checkOrders(leg, state.clock().nowNs());
                }
            }
        }
    }

    private void checkHistory(PortfolioLeg leg, boolean isRecorded) {
        final TradeHistory history = leg.trade().history();
        if (leg.trade().entryNs() != 0
                && (isRecorded || history.size() > 0)
                && IntStream.range(0, history.size()).mapToLong(history::units).sum()
                        != leg.position().units()) {
            report(leg, "has a trade whose orders do not add up to its position");
        }
    }

    private void checkEntry(PortfolioLeg leg, RiskScopes scopes) {
        final SyntheticOrder limit = leg.firstLimitOrder();
        if (limit != null
                && isRestingEntry(limit)
                && scopes.backstopPpm(leg.shard(), leg.strategyId()) > 0
                && !scopes.allows(RiskLimit.RESTING_ENTRIES)) {
            report(leg, "lets the entry " + limit.orderId() + " rest where it could fill without a backstop");
        }
    }

    private static boolean isRestingEntry(SyntheticOrder order) {
        return !order.role().reduces() && !order.terms().isImmediate() && order.goal() != SyntheticOrder.Goal.CANCEL;
    }

    private void checkOrders(PortfolioLeg leg, long nowNs) {
        final SyntheticOrder limit = leg.firstLimitOrder();
        if (limit == null) {
            return;
        }
        final long ageNs = nowNs - firstSeenNs.computeIfAbsent(limit.orderId(), _ -> nowNs);
        if (ageNs > SimulatedStrategies.MAX_LIMIT_TIMEOUT.toNanos() && limit.goal() != SyntheticOrder.Goal.CANCEL) {
            report(leg, "keeps order " + limit.orderId() + " beyond its timeout");
        }
        if (leg.shard().book().feedState() == FeedState.STALE && isRestingEntry(limit)) {
            report(leg, "keeps the entry " + limit.orderId() + " without a feed");
        }
        for (SyntheticOrder order = leg.shard().orders().first(); order != null; order = order.nextInShard()) {
            final OrderType type = order.terms().type();
            if (order != limit && order.strategyId() == leg.strategyId() && !type.isTriggered()) {
                report(leg, "sends order " + order.orderId() + " before order " + limit.orderId() + " has ended");
            }
        }
    }

    private void report(PortfolioLeg leg, String problem) {
        observer.onViolation(
                Checker.MANAGED,
                "strategy " + leg.strategyId() + " on shard " + leg.shard().shardId() + " " + problem);
    }
}
