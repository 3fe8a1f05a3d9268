package io.lockstep.backtest.run;

import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.result.Result;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import java.util.function.Consumer;

/** A strategy whose code runs in another process, which each backtest starts and ends. As a factory it only declares the strategy. */
public interface ExternalStrategy extends StrategyFactory {
    /** Runs a plan whose factory is this one. Several threads may call it at once. */
    Result play(PastMarket market, Plan plan, Backtest.Span span, Consumer<Trade> trades, Backtest.Progress progress)
            throws IOException;
}
