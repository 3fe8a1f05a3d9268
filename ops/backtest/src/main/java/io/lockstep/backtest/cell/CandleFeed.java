package io.lockstep.backtest.cell;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.EngineCandle;
import io.lockstep.statemachine.engine.strategy.CandleInputs;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Plays candles through the venue and the engine. In a candle's last nanosecond the price follows its {@link PricePath}; that is
 * skipped while no order is open and no liquidation is possible. A timer inside a candle splits it, and the earlier part is played
 * just before the timer. Strategies get market events only at the close, when all books show it.
 */
final class CandleFeed {
    private final VirtualLog log;
    private final Consumer<Boolean> suspendLatency;
    private final DeferredOrders deferred;
    private final CandleInputs engine;
    private final QuietCandles quiet;

    private final Slots<PricePath> paths = new Slots<>();
    private final Slots<SimulatedInstrument> instruments;
    private final Slots<OrderLevels> levels = new Slots<>();
    private final CandleSplitter splitter;
    private boolean hasBars;
    private long ambiguousCandles;
    private boolean hasPlayed;

    /** @param settle delivers all pending requests and reports */
    CandleFeed(
            VirtualLog log,
            Consumer<Boolean> suspendLatency,
            Slots<SimulatedInstrument> instruments,
            DeferredOrders deferred,
            Runnable settle) {
        this.log = log;
        this.suspendLatency = suspendLatency;
        this.deferred = deferred;
        this.instruments = instruments;
        engine = log.engine().candles();

        quiet = new QuietCandles(log.state(), engine, instruments, levels);
        for (int id = 0; id < instruments.end(); id++) {
            final SimulatedInstrument instrument = instruments.find(id);
            if (instrument != null) {
                levels.put(id, new OrderLevels(log.state().orders(), instrument));
                paths.put(id, new PricePath(instrument, levels.get(id), log, settle));
            }
        }
        splitter = new CandleSplitter(log.state(), instruments, levels, this::setPrice);
        engine.setTimerPrices(splitter);
    }

    /** To be called after the strategies have been defined. */
    void start() {
        hasBars = engine.hasBars();
        quiet.start();
    }

    ExitRange exitRange(int instrumentId) {
        return paths.get(instrumentId).exitRange().plus(splitter.range(instrumentId));
    }

    CandleSplitter splitter() {
        return splitter;
    }

    boolean hasPlayed() {
        return hasPlayed;
    }

    long ambiguousCandles() {
        return ambiguousCandles;
    }

    /** Plays the part that precedes the timers due by a time, for each candle that they concern. To be called just before them. */
    void splitAtTimers(long dueNs) {
        if (!splitter.findDue(dueNs)) {
            return;
        }
        final List<TickCandle> parts = splitter.takeParts(dueNs);
        if (!parts.isEmpty()) {
            deferred.onSplit();
            play(parts);
            parts.forEach(part -> quoteClose(instrument(part), part));
        }
        splitter.showPrices();
        deferred.release();
    }

    /** Executes the orders that the candles reach, and leaves all books at the close. */
    void trade(CandleStep step) throws IOException {
        final List<TickCandle> candles = step.candles();
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            final SimulatedInstrument instrument = instrument(candle);
            hasPlayed = true;
            instrument.candleLengthNs(candle.movesPrice() ? candle.closeNs() - candle.openNs() : 0);
            instrument.margin().onMarkCandle(candle.marks());
        }
        play(splitter.takeRests(step));
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            final SimulatedInstrument instrument = instrument(candle);
            if (candle.movesPrice()) {
                quoteClose(instrument, candle);
            }
            if (hasBars && candle.volumeLots() > 0) {
                addToBars(instrument, candle);
            }
        }
        deferred.release();
    }

    private void play(List<TickCandle> candles) {
        log.beginDirectInput();
        log.endDirectInput();
        boolean isSafe = true;
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            isSafe &= instrument(candle).margin().isSafe(candle.low(), candle.high());
        }
        if (!isSafe || log.state().orders().openCount() > 0) {
            final List<TickCandle> active = isSafe ? quiet.skipQuiet(candles) : candles;
            if (!active.isEmpty()) {
                walk(active);
            }
        }
    }

    /** All instruments take each part of the path together, so an account with cross margin meets their extremes at once. */
    private void walk(List<TickCandle> candles) {
        suspendLatency.accept(true);
        deferred.beginCandle();
        final long outputs = log.outputCount();
        each(
                candles,
                (path, _) -> path.instrument()
                        .venue()
                        .matchExistingOrdersOnly(path.instrument().venueBook()));
        each(candles, PricePath::open);

        each(candles, PricePath::toFirstExtreme);
        each(candles, PricePath::toSecondExtreme);
        each(candles, PricePath::toClose);
        each(
                candles,
                (path, _) -> path.instrument()
                        .venue()
                        .matchAllOrders(path.instrument().venueBook()));
        if (log.outputCount() != outputs) {
            each(candles, PricePath::matchAtClose);
            each(candles, (path, _) -> ambiguousCandles += path.isAmbiguous() ? 1 : 0);
        }
        deferred.endCandle();
        suspendLatency.accept(false);
    }

    private void each(List<TickCandle> candles, BiConsumer<PricePath, TickCandle> action) {
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            if (candle.movesPrice()) {
                action.accept(paths.get(candle.instrumentId()), candle);
            }
        }
    }

    private SimulatedInstrument instrument(TickCandle candle) {
        return instruments.get(candle.instrumentId());
    }

    /** The bid is the close, and the ask is one price step above it. */
    private void quoteClose(SimulatedInstrument instrument, TickCandle candle) {
        final long askTicks = candle.close() + instrument.priceStepTicks();
        instrument
                .venue()
                .quote(instrument.venueBook(), candle.sequence(), candle.close(), askTicks, candle.quoteLots());
        instrument.margin().onClose(candle.closeNs(), candle.close());
        setPrice(candle, candle.close());
    }

    /** Sets only the engine's book, and fires no trigger. */
    private void setPrice(TickCandle candle, long bidTicks) {
        final SimulatedInstrument instrument = instrument(candle);
        engine.setPrice(
                instrument.engineBook(),
                instrument.toEngine(bidTicks),
                instrument.toEngine(bidTicks + instrument.priceStepTicks()),
                candle.quoteLots());
    }

    /** Only builds bars. */
    void addToBars(TickCandle candle) throws IOException {
        addToBars(instrument(candle), candle);
    }

    private void addToBars(SimulatedInstrument instrument, TickCandle candle) throws IOException {
        final long lengthNs = candle.closeNs() - candle.openNs();
        final long barNs = engine.addToBars(
                candle.instrumentId(),
                new EngineCandle(
                        candle.openNs(),
                        lengthNs,
                        instrument.toEngine(candle.open()),
                        instrument.toEngine(candle.high()),
                        instrument.toEngine(candle.low()),
                        instrument.toEngine(candle.close()),
                        candle.volumeLots()));
        if (barNs != 0) {
            throw new IOException(
                    "the strategy uses bars of " + UnitWords.duration(barNs) + ", but the candles of "
                            + instrument.venueBook().listing().symbol() + " are " + UnitWords.duration(lengthNs)
                            + " long: a bar must be a whole number of candles. Use longer bars or finer data. If the candles have another length, set it with --interval");
        }
    }
}
