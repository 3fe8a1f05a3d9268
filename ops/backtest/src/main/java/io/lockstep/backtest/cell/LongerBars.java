package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.portfolio.BarSeries;
import io.lockstep.statemachine.engine.portfolio.HistoryBars;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** Fills the longer time frames of portfolios from their own candles, until an instrument's shorter candles begin. */
final class LongerBars {
    private final List<Queue<TickCandle>> series = new ArrayList<>();
    private final EngineState engine;
    private final Slots<SimulatedInstrument> instruments;

    LongerBars(List<List<TickCandle>> candles, EngineState engine, Slots<SimulatedInstrument> instruments) {
        candles.forEach(each -> series.add(new ArrayDeque<>(each)));
        this.engine = engine;
        this.instruments = instruments;
    }

    /** Adds the candles that have closed by the time of a step. To be called before the bars close. */
    void fill(CandleStep step) {
        if (series.isEmpty()) {
            return;
        }
        final long nowNs = step.isOpening() ? step.candles().getFirst().openNs() : step.closeNs();
        for (final Queue<TickCandle> waiting : series) {
            if (!waiting.isEmpty() && waiting.element().closeNs() <= nowNs) {
                insert(waiting, nowNs);
            }
        }
        series.removeIf(Queue::isEmpty);
    }

    private void insert(Queue<TickCandle> waiting, long nowNs) {
        final TickCandle first = waiting.element();
        final SimulatedInstrument instrument = instruments.get(first.instrumentId());
        final long lengthNs = first.closeNs() - first.openNs();
        final List<long[]> bars = new ArrayList<>();
        while (!waiting.isEmpty() && waiting.element().closeNs() <= nowNs) {
            final TickCandle candle = waiting.remove();
            while (first.openNs() + bars.size() * lengthNs < candle.openNs()) {
                final long close = bars.getLast()[BarSeries.CLOSE];
                bars.add(new long[] {close, close, close, close, 0});
            }
            bars.add(new long[] {
                instrument.toEngine(candle.open()),
                instrument.toEngine(candle.high()),
                instrument.toEngine(candle.low()),
                instrument.toEngine(candle.close()),
                candle.volumeLots()
            });
        }
        final long lastOpenNs = first.openNs() + (bars.size() - 1) * lengthNs;
        for (int id = 0; id < engine.strategies().end(); id++) {
            final StrategySlot slot = engine.strategies().find(id);
            final StrategyPortfolio portfolio = slot == null ? null : slot.portfolio();
            for (int leg = 0; portfolio != null && leg < portfolio.legs().length; leg++) {
                final Shard shard = portfolio.legs()[leg].shard();
                if (shard.book() == instrument.engineBook()) {
                    // As in a live cell, the engine ignores bars that do not adjoin its own.
                    portfolio.onHistory(shard, new History(id, shard.shardId(), lengthNs, lastOpenNs, bars));
                }
            }
        }
    }

    private record History(int strategyId, int shardId, long lengthNs, long lastOpenNs, List<long[]> bars)
            implements HistoryBars {
        @Override
        public int count() {
            return bars.size();
        }

        @Override
        public long value(int index, int field) {
            return bars.get(index)[field];
        }
    }
}
