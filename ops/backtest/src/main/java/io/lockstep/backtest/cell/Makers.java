package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Creates strategies, and keeps what a constructor threw: the engine reports only an unknown strategy. */
final class Makers implements StrategyFactory {
    private final StrategyFactory strategies;
    private @Nullable RuntimeException thrown;

    Makers(StrategyFactory strategies) {
        this.strategies = strategies;
    }

    @Override
    public @Nullable Strategy create(String kind, StrategyContext context) {
        try {
            return strategies.create(kind, context);
        } catch (RuntimeException e) {
            thrown = e;
            throw e;
        }
    }

    /** Why a cell was refused, where a constructor is why. */
    IOException explain(IOException refusal) {
        return thrown == null
                ? refusal
                : new IOException("the strategy's constructor threw " + Faults.text(thrown), thrown);
    }
}
