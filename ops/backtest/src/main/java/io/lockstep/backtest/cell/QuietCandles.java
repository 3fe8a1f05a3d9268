package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.OrderType;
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
    private final Slots<OrderLevels> levels = new Slots<>();
    private final @Nullable TickCandle[] byInstrument;
    private final boolean[] isActive;
    private final boolean[] hasTrail;
    private final List<TickCandle> active = new ArrayList<>();
    private boolean hasOnlyPortfolios;

    QuietCandles(EngineState state, CandleInputs engine, Slots<SimulatedInstrument> instruments) {
        this.state = state;
        this.engine = engine;
        this.instruments = instruments;
        byInstrument = new @Nullable TickCandle[instruments.end()];
        isActive = new boolean[instruments.end()];
        hasTrail = new boolean[instruments.end()];
        for (int id = 0; id < instruments.end(); id++) {
            final SimulatedInstrument instrument = instruments.find(id);
            if (instrument != null) {
                levels.put(id, new OrderLevels(state.orders(), instrument));
            }
        }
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
        Arrays.fill(hasTrail, false);
        for (int i = 0; i < candles.size(); i++) {
            byInstrument[candles.get(i).instrumentId()] = candles.get(i);
        }
        final SyntheticOrders orders = state.orders();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            final int id = order.shard().instrument().instrumentId();
            final TickCandle candle = byInstrument[id];
            if (candle != null) {
                isActive[id] |= levels.get(id).mayExecute(order, candle);
                hasTrail[id] |= order.terms().type() == OrderType.TRAILING_STOP;
            }
        }
        active.clear();
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            if (isActive[candle.instrumentId()]) {
                active.add(candle);
            } else if (hasTrail[candle.instrumentId()] && candle.movesPrice()) {
                follow(candle);
            }
        }
        return active;
    }

    private void follow(TickCandle candle) {
        final SimulatedInstrument instrument = instruments.get(candle.instrumentId());
        engine.onPathPrice(instrument.engineBook(), instrument.toEngine(candle.high()), candle.quoteLots());
        engine.onPathPrice(instrument.engineBook(), instrument.toEngine(candle.low()), candle.quoteLots());
    }
}
