package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyTimer;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;

/** Halts the owners of timers that exceed {@link PassLimit#MAX_TIMER_REPEATS}, or the whole cell if they have no owner. */
final class TimerLoops {
    private static final long PAUSE_NS = 1_000_000_000L;

    private final EngineState state;
    private final StrategyRuntime strategies;
    private final Supervision supervision;

    TimerLoops(EngineState state, StrategyRuntime strategies, Supervision supervision) {
        this.state = state;
        this.strategies = strategies;
        this.supervision = supervision;
    }

    /** The timer keeps its id and fires later, because it may be the only retry of a stop. */
    void postponeFirst() {
        final Timers timers = state.timers();
        final long id = timers.firstId();
        final TimerKind kind = timers.firstKind();
        final long subject = timers.firstSubject();
        timers.cancel(id);
        timers.restore(id, state.clock().nowNs() + PAUSE_NS, kind, subject);
        switch (kind) {
            case STRATEGY -> haltStrategy(StrategyTimer.strategyId(subject));
            case BACKSTOP_REVIEW, HEDGE_REVIEW ->
                halt(state.shards().get((int) subject).scope());
            case ORDER_EXPIRY, ORDER_SLICE -> {
                final SyntheticOrder order = state.orders().findOpen(subject);
                halt(order == null ? state.scopes().total() : order.shard().scope());
            }
            case LEASE_EXPIRY, CHANGE_EXPIRY, HALT_END, RISK_REVIEW ->
                halt(state.scopes().total());
        }
    }

    void haltPortfoliosDueBy(long dueNs) {
        boolean hasOwner = false;
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            final StrategyPortfolio portfolio = slot == null ? null : slot.portfolio();
            if (slot != null && portfolio != null && portfolio.nextDueNs(slot.isActive()) <= dueNs) {
                hasOwner = true;
                haltStrategy(id);
            }
        }
        if (!hasOwner) {
            halt(state.scopes().total());
        }
    }

    /** A halt alone would not stop the callbacks that set the timers. */
    private void haltStrategy(int strategyId) {
        final StrategySlot slot = strategies.find(strategyId);
        if (slot != null && slot.isActive()) {
            strategies.fault(slot, new IllegalStateException("its timers kept firing within one input"));
        }
        halt(state.scopes().get(Scope.STRATEGY, strategyId));
    }

    private void halt(RiskScope scope) {
        supervision.halt(scope, StateCause.PASS_LIMIT);
    }
}
