package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.CandleInputs;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Publishes the close of candles to strategies, as a trade and a quote. An event that no strategy has a callback for is skipped. */
final class ClosePublisher {
    private final VirtualLog log;
    private final CandleInputs engine;
    private final Slots<SimulatedInstrument> instruments;

    /** Portfolio strategies without {@code onQuote}. They still need quotes until they have started. */
    private final List<BarsOnly> barsOnly = new ArrayList<>();

    private boolean needsTrades;
    private boolean needsQuotes;

    ClosePublisher(VirtualLog log, Slots<SimulatedInstrument> instruments) {
        this.log = log;
        this.instruments = instruments;
        engine = log.engine().candles();
    }

    /** To be called after the strategies have been defined. */
    void start() {
        for (int id = 0; id < log.state().strategies().end(); id++) {
            final StrategySlot slot = log.state().strategies().find(id);
            if (slot == null) {
                continue;
            }
            needsTrades |= overrides(slot.strategy(), Strategy.class, "onTrade");
            if (slot.strategy() instanceof HostedStrategy hosted
                    && !overrides(hosted.strategy(), PortfolioStrategy.class, "onQuote")) {
                barsOnly.add(hosted::hasStarted);
            } else if (slot.strategy() instanceof BarsOnly strategy) {
                barsOnly.add(strategy);
            } else {
                needsQuotes = true;
            }
        }
    }

    private static boolean overrides(Object strategy, Class<?> api, String callback) {
        return Stream.of(strategy.getClass().getMethods())
                .anyMatch(method -> method.getName().equals(callback) && method.getDeclaringClass() != api);
    }

    /** To be called after the bars that end with the candles have been delivered. */
    void publish(List<TickCandle> candles) {
        log.beginDirectInput();
        final boolean isIgnored = isIgnored();
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            if (candle.movesPrice()) {
                engine.onClose(instruments.get(candle.instrumentId()).engineBook());
                if (isIgnored) {
                    engine.traceQuote(candle.instrumentId());
                }
            }
        }
        if (isIgnored) {
            log.endDirectInput();
            return;
        }
        for (int i = 0; i < candles.size(); i++) {
            publish(candles.get(i));
        }
    }

    private boolean isIgnored() {
        boolean isIgnored = !needsQuotes;
        for (int i = 0; isIgnored && i < barsOnly.size(); i++) {
            isIgnored = barsOnly.get(i).ignoresCloses();
        }
        return isIgnored;
    }

    private void publish(TickCandle candle) {
        final SimulatedInstrument instrument = instruments.get(candle.instrumentId());
        if (candle.volumeLots() > 0) {
            if (needsTrades) {
                final Side aggressor = candle.close() >= candle.open() ? Side.BUY : Side.SELL;
                engine.publishTrade(
                        instrument.engineBook(), aggressor, instrument.toEngine(candle.close()), candle.volumeLots());
            }
            log.endDirectInput();
        }
        if (candle.movesPrice()) {
            engine.publishQuote(instrument.engineBook());
        }
        log.endDirectInput();
    }
}
