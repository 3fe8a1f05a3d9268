package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.MarginMode;
import org.jspecify.annotations.Nullable;

/** What is waiting across all strategies, so that an input with nothing to do costs two comparisons. It is derived, and in no snapshot. */
public final class PortfolioAgenda {
    /** Executes the strategies' requests for a leverage. */
    public interface LeverageRequests {
        void onStrategy(Shard shard, int strategyId, MarginMode mode, int leverage);

        void onTickStrategy(PortfolioHost host, int strategyId, Shard shard, MarginMode mode, int leverage);
    }

    private @Nullable LeverageRequests leverage;
    /** Nothing is due before this time; 0 if that must be recalculated. */
    private long nextDueNs;

    private boolean hasWork;

    /** When the next bar, schedule or retry may be due. */
    public long nextDueNs() {
        return nextDueNs;
    }

    public void expect(long dueNs) {
        nextDueNs = Math.min(nextDueNs, dueNs);
    }

    /** Returns the due time and forgets it: the caller {@linkplain #expect announces} all later ones again. */
    public long takeDueNs() {
        final long dueNs = nextDueNs;
        nextDueNs = Long.MAX_VALUE;
        return dueNs;
    }

    public boolean hasWork() {
        return hasWork;
    }

    void markWork() {
        hasWork = true;
    }

    /** Returns whether a portfolio has changed since the last call. */
    boolean takeWork() {
        final boolean hadWork = hasWork;
        hasWork = false;
        return hadWork;
    }

    public void attach(LeverageRequests desk) {
        leverage = desk;
    }

    void requestLeverage(PortfolioHost host, int strategyId, Shard shard, MarginMode mode, int value) {
        if (leverage != null) {
            leverage.onTickStrategy(host, strategyId, shard, mode, value);
        }
    }

    public void repeatLeverage(Shard shard, Owner owner) {
        if (leverage != null) {
            final boolean isInherited = owner.hasInheritedLeverage();
            leverage.onStrategy(shard, owner.id(), owner.marginMode(), owner.leverage());
            if (isInherited) {
                owner.inheritLeverage(owner.marginMode(), owner.leverage());
            }
        }
    }

    void requestLeverage(PortfolioLeg leg, MarginMode mode, int value) {
        if (leverage != null) {
            leverage.onStrategy(leg.shard(), leg.strategyId(), mode, value);
        }
    }
}
