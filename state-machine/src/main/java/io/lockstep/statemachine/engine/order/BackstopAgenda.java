package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import org.jspecify.annotations.Nullable;

/** Connects ordinary orders to backstops: collects the shards to review after an input, and keeps both from closing the same quantity. */
public final class BackstopAgenda {
    private final SyntheticOrders orders;
    private final RiskScopes scopes;
    private final ExitPolicies policies;
    private @Nullable Shard firstDue;

    BackstopAgenda(SyntheticOrders orders, RiskScopes scopes, ExitPolicies policies) {
        this.orders = orders;
        this.scopes = scopes;
        this.policies = policies;
    }

    public void onOrder(SyntheticOrder order) {
        if (order.shard().backstops().isWatched() || needsBackstop(order)) {
            add(order.shard());
        }
    }

    private boolean needsBackstop(SyntheticOrder order) {
        return order.isStop() && scopes.backstopPpm(order.shard(), order.ownerId()) > 0;
    }

    public void onTrade(Shard shard) {
        if (shard.backstops().isWatched()) {
            add(shard);
        }
    }

    /** To be called when any scope has halted, or changed the distance. */
    public void addAll() {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            onOrder(order);
        }
    }

    public void add(Shard shard) {
        final ShardBackstops state = shard.backstops();
        if (!state.isDue) {
            state.isDue = true;
            state.nextDue = firstDue;
            firstDue = shard;
        }
    }

    public boolean isEmpty() {
        return firstDue == null;
    }

    @Nullable
    Shard take() {
        final Shard shard = firstDue;
        if (shard != null) {
            shard.backstops().isDue = false;
            firstDue = shard.backstops().nextDue;
        }
        return shard;
    }

    /** The result is valid until the next call, or until an ordinary order changes. */
    BackstopPlan plan(Shard shard) {
        final BackstopPlan plan = policies.current().backstops().plan();
        plan.compute(shard);
        return plan;
    }

    /** The price of the stop that an owner's backstop follows. */
    public long stopTicks(Shard shard, int ownerId, Side side, long triggerTicks) {
        return BackstopPlan.stopTicks(shard, side, triggerTicks, scopes.backstopPpm(shard, ownerId));
    }

    /** Whether an attempt that has just begun must wait until a backstop is cancelled. */
    boolean defers(SyntheticOrder order) {
        return order.shard().backstops().first() != null && plan(order.shard()).blocks(order);
    }

    /**
     * Turns a target into a take-profit at the same price, if its partner has a backstop. On spot, resting would lock
     * the coins. On a derivative that a portfolio trades too, both could fill, and the second would close the portfolio's position.
     */
    public void keepTargetInEngine(SyntheticOrder last) {
        final SyntheticOrder partner = last.partnerId == SyntheticOrder.NONE ? null : orders.findOpen(last.partnerId);
        if (partner == null || partner.terms.side != last.terms.side) {
            return;
        }
        final SyntheticOrder target = last.terms.type.isStop() ? partner : last;
        final OrderTerms terms = target.terms;
        if (needsBackstop(target == last ? partner : last)
                && terms.type == OrderType.LIMIT
                && terms.algorithm == Algorithm.NONE
                && !terms.isImmediate()) {
            OrderEdits.turnIntoTakeProfit(target);
        }
    }
}
