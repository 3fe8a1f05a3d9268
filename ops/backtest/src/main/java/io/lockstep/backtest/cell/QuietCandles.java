package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.strategy.CandleInputs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the candles that cannot execute any order, so that a portfolio's waiting exits do not make every instrument walk its price path.
 * Other strategies can react within a candle to the prices of their second leg, so nothing is skipped for them.
 */
final class QuietCandles {
    private final EngineState state;
    private final CandleInputs engine;
    private final Slots<SimulatedInstrument> instruments;
    private final Slots<OrderLevels> levels;
    private final @Nullable TickCandle[] byInstrument;
    private final boolean[] isActive;
    private final boolean[] hasNewHigh;
    private final boolean[] hasNewLow;
    private final List<TickCandle> active = new ArrayList<>();
    private boolean hasOnlyPortfolios;

    QuietCandles(
            EngineState state, CandleInputs engine, Slots<SimulatedInstrument> instruments, Slots<OrderLevels> levels) {
        this.state = state;
        this.engine = engine;
        this.instruments = instruments;
        this.levels = levels;
        byInstrument = new @Nullable TickCandle[instruments.end()];
        isActive = new boolean[instruments.end()];
        hasNewHigh = new boolean[instruments.end()];
        hasNewLow = new boolean[instruments.end()];
    }

    /** To be called after the strategies have been defined. */
    void start() {
        hasOnlyPortfolios = IntStream.range(0, state.strategies().end())
                .mapToObj(state.strategies()::find)
                .allMatch(slot -> slot == null || slot.portfolio() != null);
    }

    /** Returns the candles whose paths must be walked. In the others, trailing stops have followed the price. */
    List<TickCandle> skipQuiet(List<TickCandle> candles) {
        if (!hasOnlyPortfolios) {
            return candles;
        }
        Arrays.fill(byInstrument, null);
        Arrays.fill(isActive, false);
        Arrays.fill(hasNewHigh, false);
        Arrays.fill(hasNewLow, false);
        for (int i = 0; i < candles.size(); i++) {
            byInstrument[candles.get(i).instrumentId()] = candles.get(i);
        }
        final SyntheticOrders orders = state.orders();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard().owners().hedge(order.ownerId()) != null) {
                return candles; // the checks of its hedge need current prices of other instruments
            }
            final int id = order.shard().instrument().instrumentId();
            final TickCandle candle = byInstrument[id];
            if (candle != null) {
                isActive[id] |= levels.get(id).mayExecute(order, candle);
                if (order.terms().type() == OrderType.TRAILING_STOP) {
                    noteExtreme(order, candle);
                }
            }
        }
        active.clear();
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            if (isActive[candle.instrumentId()]) {
                active.add(candle);
            } else if (candle.movesPrice()) {
                follow(candle);
            }
        }
        return active;
    }

    /** A trailing stop moves only with a price beyond the best one that it has seen. */
    private void noteExtreme(SyntheticOrder stop, TickCandle candle) {
        final int id = candle.instrumentId();
        final long bestTicks = stop.extremeTicks();
        if (stop.side() == Side.SELL) {
            hasNewHigh[id] |= instruments.get(id).toEngine(candle.high()) > bestTicks;
        } else {
            hasNewLow[id] |= bestTicks == 0 || instruments.get(id).toEngine(candle.low()) < bestTicks;
        }
    }

    private void follow(TickCandle candle) {
        if (hasNewHigh[candle.instrumentId()]) {
            moveTo(candle, candle.high());
        }
        if (hasNewLow[candle.instrumentId()]) {
            moveTo(candle, candle.low());
        }
    }

    private void moveTo(TickCandle candle, long ticks) {
        final SimulatedInstrument instrument = instruments.get(candle.instrumentId());
        engine.onPathPrice(instrument.engineBook(), instrument.toEngine(ticks), candle.quoteLots());
    }
}
