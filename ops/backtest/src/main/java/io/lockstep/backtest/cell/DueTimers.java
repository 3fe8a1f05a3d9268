package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyTimer;
import io.lockstep.statemachine.engine.time.Timers;
import org.jspecify.annotations.Nullable;

/** Finds the instruments whose orders the engine's next timers can change. Reviews of limits and leases concern none. */
final class DueTimers {
    /** The effect of a timer. Prices within a candle are drawn, for each instrument independently. */
    enum Scope {
        /** The engine changes an order of this instrument. */
        ORDER,
        /** It calls a strategy, which must not decide on drawn prices: they differ in ways that real ones never did. */
        CALLBACK,
        /** It concerns one of two legs, which must trade at the same moment. */
        LEG
    }

    @FunctionalInterface
    interface Listener {
        void onDue(int instrumentId, Scope scope);
    }

    private final EngineState state;
    private final Listener listener;

    DueTimers(EngineState state, Listener listener) {
        this.state = state;
        this.listener = listener;
    }

    /** An instrument can be reported several times. */
    void report(long untilNs) {
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            final StrategyPortfolio portfolio = slot == null ? null : slot.portfolio();
            if (slot != null && portfolio != null) {
                reportPortfolio(slot, portfolio, untilNs);
            }
        }
        final Timers timers = state.timers();
        if (timers.nextDeadlineNs() > untilNs) {
            return;
        }
        for (final long id : timers.ids()) {
            if (timers.deadlineNs(id) <= untilNs) {
                switch (timers.kind(id)) {
                    case STRATEGY ->
                        reportCallback(state.strategies().find(StrategyTimer.strategyId(timers.subject(id))));
                    case ORDER_EXPIRY, ORDER_SLICE -> reportOrder(state.orders().findOpen(timers.subject(id)));
                    default -> {}
                }
            }
        }
    }

    private void reportPortfolio(StrategySlot slot, StrategyPortfolio portfolio, long untilNs) {
        if (portfolio.nextScheduleNs() <= untilNs) {
            reportCallback(slot);
        }
        for (final PortfolioLeg leg : portfolio.legs()) {
            if (leg.nextDueNs() <= untilNs) {
                report(slot, leg.shard(), Scope.ORDER);
            }
        }
    }

    private void reportCallback(@Nullable StrategySlot slot) {
        for (int i = 0; slot != null && slot.isActive() && i < slot.shards().end(); i++) {
            report(slot, slot.shards().get(i), Scope.CALLBACK);
        }
    }

    private void reportOrder(@Nullable SyntheticOrder order) {
        final StrategySlot slot = order == null ? null : state.strategies().find(order.strategyId());
        if (order != null && slot != null) {
            report(slot, order.shard(), Scope.ORDER);
        }
    }

    private void report(StrategySlot slot, Shard shard, Scope scope) {
        final boolean isLeg = shard.owners().hedge(slot.strategyId()) != null
                || (slot.portfolio() == null && slot.shards().end() > 1);
        listener.onDue(shard.instrument().instrumentId(), isLeg ? Scope.LEG : scope);
    }
}
