package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.outbox.Outbox;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.time.EngineClock;

/** Releases the attempts that wait for a backstop's cancellation, or withdraws those that are out of date. */
public final class DeferredAttempts {
    private static final long TIMEOUT_NS = 10_000_000_000L;

    private final EngineClock clock;
    private final Outbox outbox;
    private final ExitRules rules;
    private final Executions executions;

    public DeferredAttempts(EngineClock clock, Outbox outbox, ExitRules rules, Executions executions) {
        this.clock = clock;
        this.outbox = outbox;
        this.rules = rules;
        this.executions = executions;
    }

    /** Returns false if it has withdrawn an attempt, which invalidates the plan. */
    boolean review(Shard shard, BackstopPlan plan) {
        final ShardBackstops state = shard.backstops();
        if (state.deferredSinceNs != 0 && clock.nowNs() - state.deferredSinceNs > TIMEOUT_NS) {
            state.deferredSinceNs = 0;
            markTimedOut(plan);
        }
        boolean isWaiting = false;
        for (int i = 0; i < plan.orderCount(); i++) {
            final SyntheticOrder order = plan.order(i);
            if (!order.attempt.isDeferred()) {
                continue;
            }
            if (isOutOfDate(order)) {
                executions.withdraw(order, NotSentCause.BACKSTOP);
                return false;
            }
            if (plan.blocks(order)) {
                isWaiting = true;
            } else {
                order.attempt.placeEntry = outbox.place(order, shard.limit(RiskLimit.PLACE_WITHIN_NS));
                executions.onReleased(order);
            }
        }
        if (!isWaiting || state.deferredSinceNs == 0) {
            state.deferredSinceNs = isWaiting ? clock.nowNs() : 0;
        }
        return true;
    }

    private boolean isOutOfDate(SyntheticOrder order) {
        final Shard shard = order.shard();
        return order.attempt.venueCode != 0
                || order.goal != SyntheticOrder.Goal.FILL
                || !shard.account().isLeased()
                || rules.policies().current().backstops().isOutOfDate(order)
                || rules.isSuspended(order);
    }

    /** Marks all at once, so that the retries which their withdrawal causes get a new timeout. */
    private static void markTimedOut(BackstopPlan plan) {
        for (int i = 0; i < plan.orderCount(); i++) {
            if (plan.order(i).attempt.isDeferred()) {
                plan.order(i).attempt.venueCode = NotSentCause.BACKSTOP.code();
            }
        }
    }
}
