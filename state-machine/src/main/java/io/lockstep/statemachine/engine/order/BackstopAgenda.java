package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import org.jspecify.annotations.Nullable;

/** Connects ordinary orders to backstops: collects the shards to review after an input, and keeps both from closing the same quantity. */
public final class BackstopAgenda {
    private final SyntheticOrders orders;
    private final RiskScopes scopes;
    private final BackstopPlan plan;
    private @Nullable Shard firstDue;

    BackstopAgenda(SyntheticOrders orders, RiskScopes scopes) {
        this.orders = orders;
        this.scopes = scopes;
        plan = new BackstopPlan(orders, scopes);
    }

    void onOrder(SyntheticOrder order) {
        if (order.shard().backstops().isWatched() || needsBackstop(order)) {
            add(order.shard());
        }
    }

    private boolean needsBackstop(SyntheticOrder order) {
        return order.terms.type.isStop() && scopes.backstopPpm(order.shard(), order.strategyId) > 0;
    }

    void onTrade(Shard shard) {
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

    void add(Shard shard) {
        final ShardBackstops state = shard.backstops();
        if (!state.isDue) {
            state.isDue = true;
            state.nextDue = firstDue;
            firstDue = shard;
        }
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
        plan.compute(shard);
        return plan;
    }

    /** Whether an attempt that has just begun must wait until a backstop is cancelled. */
    boolean defers(SyntheticOrder order) {
        return order.shard().backstops().first() != null && plan(order.shard()).blocks(order);
    }

    /** A resting spot target would lock the coins that its partner's backstop needs, so it becomes a take-profit at the same price. */
    void keepSpotTargetInEngine(SyntheticOrder last) {
        final SyntheticOrder partner = last.partnerId == SyntheticOrder.NONE ? null : orders.findOpen(last.partnerId);
        if (partner == null
                || last.terms.side != Side.SELL
                || partner.terms.side != Side.SELL
                || !last.shard().instrument().kind().isSpot()) {
            return;
        }
        final SyntheticOrder target = last.terms.type.isStop() ? partner : last;
        final OrderTerms terms = target.terms;
        if (needsBackstop(target == last ? partner : last)
                && terms.type == OrderType.LIMIT
                && terms.algorithm == Algorithm.NONE
                && !terms.isImmediate()) {
            terms.trigger(TriggerBy.QUOTE, terms.priceTicks, 0).type(OrderType.TAKE_PROFIT_MARKET, 0);
            terms.postOnly = false;
            target.triggered = false;
        }
    }
}
