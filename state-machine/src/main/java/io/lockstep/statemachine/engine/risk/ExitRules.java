package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TimeInForce;

/** Decides which orders the risk checks treat as exits, and how much of one is sent at once. */
public final class ExitRules {
    private final RiskScopes scopes;
    private final Levels levels;

    ExitRules(RiskScopes scopes, Levels levels) {
        this.scopes = scopes;
        this.levels = levels;
    }

    /** Whether these are the terms of a market order, or of one with a trigger, that is not spread over time. */
    public static boolean isUrgent(OrderTerms terms) {
        return terms.type() != OrderType.LIMIT && terms.algorithm() == Algorithm.NONE;
    }

    /** Whether this is what the command {@code close} sends. It also passes a kill, and needs no prices. */
    public static boolean isOperatorClose(int strategyId, OrderTerms terms) {
        return strategyId == SyntheticOrder.NO_STRATEGY
                && terms.type() == OrderType.MARKET
                && terms.timeInForce() == TimeInForce.IOC
                && terms.isReduceOnly();
    }

    /** The quantity step of a market order. */
    public static long stepLots(Shard shard) {
        return Math.max(
                shard.instrument().quantityStepLots(),
                shard.instrument().filters().marketStepLots());
    }

    /** False for logs of earlier behaviour levels. */
    public boolean apply() {
        return levels.has(Behaviour.PROTECTED_POSITIONS);
    }

    /** Whether a halt keeps an owner's exits from being sent. */
    public boolean areSuspended(Shard shard, int strategyId) {
        for (RiskScope scope : scopes.of(shard, strategyId)) {
            if (scope.suspendsExits() || (scope.state() == TradingState.HALTED && !apply())) {
                return true;
            }
        }
        return false;
    }

    /** Marks an urgent order that only closes its owner's position as an exit, and limits it to its next part. */
    void classify(CheckedOrder order) {
        order.isExit = isUrgent(order.terms()) && closes(order);
        if (order.isExit) {
            order.lots = partLots(order);
            order.partLots = order.lots;
        }
    }

    private boolean closes(CheckedOrder order) {
        final Shard shard = order.shard();
        return apply()
                && order.lots > 0
                && order.lots <= shard.owners().closableLots(shard, order.strategyId, order.side())
                && order.lots <= shard.owners().closableLots(shard, order.side()) - order.othersLots();
    }

    boolean passesHalt(CheckedOrder order) {
        if (areSuspended(order.shard(), order.strategyId)) {
            return order.isOperatorClose();
        }
        return order.isExit || (order.isLinked && closes(order) && order.lots <= confirmedLots(order));
    }

    /** Parts are about equal, so that the last one is not below the minimum. */
    private long partLots(CheckedOrder order) {
        final Shard shard = order.shard();
        final long step = stepLots(shard);
        final long lots = Math.min(order.lots, confirmedLots(order) / step * step);
        final long marketMax = shard.instrument().filters().marketMaxLots();
        final long max = Math.min(shard.instrument().maxQuantityLots(), shard.limit(RiskLimit.MAX_ORDER_LOTS));
        final long maxSteps = (marketMax > 0 ? Math.min(max, marketMax) : max) / step;
        final long steps = lots / step;
        return maxSteps <= 0 || steps <= maxSteps || lots % step != 0
                ? lots
                : Math.ceilDiv(steps, Math.ceilDiv(steps, maxSteps)) * step;
    }

    /** The quantity available to this order, if trading is halted and the venue holds less than the ledger. */
    private long confirmedLots(CheckedOrder order) {
        final Shard shard = order.shard();
        final long differenceUnits = shard.accounts().heldDifferenceUnits();
        if (Long.signum(differenceUnits) != order.side().sign()
                || scopes.narrowest(shard, order.strategyId) != TradingState.HALTED) {
            return Long.MAX_VALUE;
        }
        final long units = Money.sum(shard.accounts().heldUnits(), differenceUnits);
        final long lots = units == Money.OVERFLOW
                ? 0
                : -order.side().sign() * units / shard.instrument().unitsPerLot();
        return Math.max(0, Math.max(0, lots) - order.othersLots());
    }
}
