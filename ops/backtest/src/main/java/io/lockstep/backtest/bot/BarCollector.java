package io.lockstep.backtest.bot;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.Crowd;
import io.lockstep.backtest.run.Plan;
import io.lockstep.codecs.log.Side;
import io.lockstep.python.BacktestBars;
import io.lockstep.python.BotSpec;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Plays the market without trading, so that signal columns are calculated from exactly the bars that the engine builds. */
final class BarCollector {
    private final Map<List<Object>, BacktestBars> collected = new HashMap<>();

    /** The trials of a search have the same market and span, and share the result. */
    synchronized BacktestBars bars(PastMarket market, Plan plan, Backtest.Span span, BotSpec spec) throws IOException {
        final BacktestBars known = collected.get(List.of(market, span));
        if (known != null) {
            return known;
        }
        final List<BacktestBars> bars = new ArrayList<>();
        final Plan collecting = plan.with(into(bars, spec)).reportingTo(null);
        if (!playCandles(market, collecting, span)) {
            Backtest.play(market, List.of(collecting), span, _ -> {}, (_, _, _) -> {});
        }
        collected.put(List.of(market, span), bars.getLast());
        return bars.getLast();
    }

    /** Creates strategies that only collect their bars. */
    static StrategyFactory into(List<BacktestBars> bars, BotSpec spec) {
        return (_, context) -> {
            final PythonStrategy strategy = new PythonStrategy(context, spec, Decider.NONE);
            bars.add(strategy.collectBars());
            return strategy;
        };
    }

    /** Runs only the engine's code for bars, in a third of the time. Returns false if quotes or trades would also shape them. */
    private static boolean playCandles(PastMarket market, Plan plan, Backtest.Span span) throws IOException {
        final TickDetector ticks = new TickDetector();
        try (Playback playback = market.play(ticks)) {
            if (!playback.next()) {
                return false;
            }
            final PaperCell cell = new PaperCell(playback.timeNs(), plan.settings(market), plan.strategies());
            final StrategyPortfolio portfolio = Objects.requireNonNull(
                    Objects.requireNonNull(cell.engine().strategies().find(0)).portfolio());
            final BitSet traded = new BitSet();
            long closeNs = 0;
            do {
                final CandleStep step = playback.candles();
                playback.tell();
                if (ticks.isFound) {
                    return false;
                } else if (step == null) {
                    continue;
                }
                closeBars(portfolio, playback.timeNs(), span);
                cell.addToBars(step);
                for (int i = 0; !step.isOpening() && i < step.candles().size(); i++) {
                    final TickCandle candle = step.candles().get(i);
                    closeNs = candle.closeNs();
                    if (candle.volumeLots() > 0) {
                        traded.set(candle.instrumentId());

                    } else if (!traded.get(candle.instrumentId())) {
                        return false;
                    }
                }
            } while (playback.next() && playback.timeNs() < span.toNs());
            closeBars(portfolio, Math.min(closeNs, span.toNs() - 1), span);
            return closeNs > span.dataFromNs();
        }
    }

    private static void closeBars(StrategyPortfolio portfolio, long nowNs, Backtest.Span span) {
        for (long dueNs = portfolio.nextDueNs(false); dueNs <= nowNs; dueNs = portfolio.nextDueNs(false)) {
            portfolio.advance(dueNs, dueNs >= span.dataFromNs());
        }
    }

    /** Finds the events that shape bars. Mark prices and funding do not. */
    private static final class TickDetector extends Crowd {
        private boolean isFound;

        @Override
        public void bestQuote(long timeNs, int id, long sequence, long bid, long bidLots, long ask, long askLots) {
            isFound = true;
        }

        @Override
        public void trade(long timeNs, int id, Side aggressor, long tradeId, long ticks, long lots) {
            isFound = true;
        }

        @Override
        public void depthEnd() {
            isFound = true;
        }
    }
}
