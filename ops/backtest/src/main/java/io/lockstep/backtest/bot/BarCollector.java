package io.lockstep.backtest.bot;

import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.Plan;
import io.lockstep.python.BacktestBars;
import io.lockstep.python.BotProcess;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Plays the market without trading, so that signal columns are calculated from exactly the bars that the engine builds. */
final class BarCollector {
    private BarCollector() {}

    static void sendBars(PastMarket market, Plan plan, Backtest.Span span, BotProcess bot) throws IOException {
        final List<BacktestBars> bars = new ArrayList<>();
        final StrategyFactory collector = (_, context) -> {
            final PythonStrategy strategy = new PythonStrategy(context, bot.spec(), Decider.NONE);
            bars.add(strategy.collectBars());
            return strategy;
        };
        Backtest.play(market, List.of(plan.with(collector).reportingTo(null)), span, _ -> {}, (_, _, _) -> {});
        bars.getLast().sendTo(bot);
    }
}
