package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.portfolio.PortfolioHost;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import java.util.Objects;

/** Passes a strategy's signals and log lines to the trace of a backtest or replay. */
final class Explanations {
    private final PortfolioHost host;
    private final int strategyId;

    Explanations(PortfolioHost host, int strategyId) {
        this.host = host;
        this.strategyId = strategyId;
    }

    boolean compare(int shardId, String name, double value, Relation relation, double threshold) {
        Objects.requireNonNull(name, "the name of a signal must not be null"); // with or without a trace
        if (host.trace() instanceof SignalTrace trace) {
            trace.onSignal(strategyId, shardId, name, value, relation, threshold);
        }
        return relation.holds(value, threshold);
    }

    void log(int shardId, String message) {
        final StrategyTrace trace = host.trace();
        if (trace != null) {
            trace.onLog(strategyId, shardId, String.valueOf(message));
        }
    }

    void note(int shardId, String message) {
        final StrategyTrace trace = host.trace();
        if (trace != null) {
            trace.onNote(strategyId, shardId, message);
        }
    }

    boolean isTraced() {
        return host.trace() != null;
    }
}
