package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;

/** Cancels a leg's limit orders when a later request supersedes them, and sends those that waited for an earlier one. */
final class LimitOrders {
    private final StrategyRuntime strategies;
    private final OrderDesk desk;
    private final ExitRules rules;
    private final PortfolioOrders proposer;

    LimitOrders(StrategyRuntime strategies, OrderDesk desk, ExitRules rules, PortfolioOrders proposer) {
        this.strategies = strategies;
        this.desk = desk;
        this.rules = rules;
        this.proposer = proposer;
    }

    void cancelSuperseded(PortfolioLeg leg) {
        SyntheticOrder order = leg.firstLimitOrder();
        while (order != null) {
            final SyntheticOrder next = leg.nextLimitOrder(order);
            final boolean isDeselected = (!order.isHeld() || order == TargetLimits.waiting(leg))
                    && order.hedgeRole() == HedgeRole.NONE
                    && leg.portfolio().rules().pairs().forbidsEntry(leg);
            if ((isDeselected || leg.target().supersedes(order)) && order.goal() != SyntheticOrder.Goal.CANCEL) {
                desk.cancel(order);
            }
            order = next;
        }
    }

    void release(PortfolioLeg leg) {
        SyntheticOrder order = leg.firstLimitOrder();
        if (order == null || leg.holdsLimitOrders()) {
            return;
        }
        while (order != null) {
            final SyntheticOrder next = leg.nextLimitOrder(order);
            final String refusal = order.isHeld() ? leg.portfolio().rules().entryRefusal(leg) : null;
            if (refusal != null) {
                strategies.note(leg.portfolio().strategyId(), leg.shard(), refusal);
                desk.cancel(order);
            } else if (order.isHeld()) {
                desk.release(order, leg.allowedLots(order.terms()));
                if (order.isEnded() && rules.apply()) {
                    proposer.reportRejection(order);
                } else if (order.isEnded()) {
                    final Proposal rejected = proposer.describe(order);
                    strategies.onDecided(rejected, order.reason());
                }
            }
            order = next;
        }
    }
}
