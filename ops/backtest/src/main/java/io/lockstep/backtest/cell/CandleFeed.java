package io.lockstep.backtest.cell;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.EngineCandle;
import io.lockstep.statemachine.engine.strategy.CandleInputs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/**
 * Plays candles through the venue and the engine. In a candle's last nanosecond the price follows its {@link PricePath}; that is
 * skipped while no order is open and no liquidation is possible. A timer inside a candle splits it, and the earlier part is played
 * just before the timer. Strategies get market events only at the close, when all books show it.
 */
final class CandleFeed {
    /** A timer this soon after the open only reflects the latency of an order at the previous close. */
    private static final long AT_OPEN_NS = TimeUnit.SECONDS.toNanos(1);

    private final VirtualLog log;
    private final Consumer<Boolean> suspendLatency;
    private final DeferredOrders deferred;
    private final CandleInputs engine;
    private final QuietCandles quiet;

    private final Slots<PricePath> paths = new Slots<>();
    private final Slots<SimulatedInstrument> instruments;
    private final Slots<OrderLevels> levels = new Slots<>();
    private final Slots<TimedOrders> timedOrders = new Slots<>();
    private final DueTimers timers;
    private final Map<Integer, DueTimers.Scope> due = new TreeMap<>();

    /** By instrument: the end of the latest whole candle, or the open after a gap. */
    private final long[] playedNs;

    private UpcomingCandles upcoming = UpcomingCandles.NONE;
    private boolean hasTimedOrders;
    private boolean hasBars;
    private long ambiguousCandles;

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

        playedNs = new long[instruments.end()];
        timers = new DueTimers(
                log.state(), (id, scope) -> due.merge(id, scope, BinaryOperator.maxBy(Comparator.naturalOrder())));
        quiet = new QuietCandles(log.state(), engine, instruments, levels);
        for (int id = 0; id < instruments.end(); id++) {
            final SimulatedInstrument instrument = instruments.find(id);
            if (instrument != null) {
                levels.put(id, new OrderLevels(log.state().orders(), instrument));
                paths.put(id, new PricePath(instrument, levels.get(id), log, settle));
                timedOrders.put(id, new TimedOrders(instrument, levels.get(id)));
            }
        }
    }

    /** To be called after the strategies have been defined. */
    void start() {
        hasBars = engine.hasBars();
        quiet.start();
    }

    ExitRange exitRange(int instrumentId) {
        return paths.get(instrumentId)
                .exitRange()
                .plus(timedOrders.get(instrumentId).range());
    }

    void readAhead(UpcomingCandles candles) {
        upcoming = candles;
    }

    long ambiguousCandles() {
        return ambiguousCandles;
    }

    /** Plays the part that precedes the timers due by a time, for each candle that they concern. To be called just before them. */
    void splitAtTimers(long dueNs) {
        timers.report(dueNs);
        if (due.isEmpty()) {
            return;
        }
        final List<TickCandle> parts = new ArrayList<>();
        due.forEach((id, scope) -> takePart(id, scope, dueNs, parts));
        if (!parts.isEmpty()) {
            deferred.onSplit();
            play(parts);
            parts.forEach(part -> quoteClose(instrument(part), part));
        }
        due.forEach((id, scope) -> {
            final SplitCandle split = instruments.get(id).split();
            if (split != null) {
                setPrice(
                        split.whole(),
                        scope == DueTimers.Scope.ORDER
                                ? split.priceTicks()
                                : split.whole().open());
            }
        });
        due.clear();
        deferred.release();
    }

    private void takePart(int id, DueTimers.Scope scope, long dueNs, List<TickCandle> parts) {
        final SimulatedInstrument instrument = instruments.get(id);
        final long lengthNs = instrument.candleLengthNs();
        final TickCandle whole = dueNs - playedNs[id] < AT_OPEN_NS
                ? null
                : upcoming.at(id, dueNs, lengthNs == 0 ? 0 : playedNs[id] + lengthNs);
        if (whole == null || !whole.movesPrice()) {
            return;
        }
        hasTimedOrders = true;
        if (scope == DueTimers.Scope.LEG) {
            timedOrders.get(id).beforeTimer(whole);
            return;
        }
        SplitCandle split = instrument.split();
        if (split == null) {
            split = new SplitCandle(whole, instrument.priceStepTicks());
            instrument.split(split);
        } else {
            setPrice(whole, split.priceTicks());
        }
        final TickCandle part = split.takeUntil(dueNs);
        if (part != null) {
            // As in a whole candle, a stop wins against a target.
            final long stopTicks = levels.get(id).reachesTarget(part)
                    ? levels.get(id).worstStop(split.rest(), OrderLevels::isFixedStopLoss)
                    : 0;
            parts.add(stopTicks == 0 ? part : part.including(stopTicks));
            timedOrders.get(id).beforePart(whole, part);
            instrument.candleLengthNs(whole.closeNs() - whole.openNs());
            instrument.margin().onMarkCandle(whole.marks());
        }
    }

    /** Notes an order that trades at the price between two parts. */
    void onMarketOrder(int instrumentId, int side, long lots) {
        final SplitCandle split = instruments.get(instrumentId).split();
        if (split != null) {
            timedOrders.get(instrumentId).onMarketOrder(split.whole(), split.priceTicks(), side, lots);
        }
    }

    /** Executes the orders that the candles reach, and leaves all books at the close. */
    void trade(CandleStep step) throws IOException {
        final List<TickCandle> candles = step.candles();
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            final SimulatedInstrument instrument = instrument(candle);
            instrument.candleLengthNs(candle.movesPrice() ? candle.closeNs() - candle.openNs() : 0);
            instrument.margin().onMarkCandle(candle.marks());
            playedNs[candle.instrumentId()] = step.isOpening() ? candle.openNs() : candle.closeNs();
        }
        play(hasTimedOrders ? takeRests(candles) : candles);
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

    /** Returns the unplayed remainder of each candle. */
    private List<TickCandle> takeRests(List<TickCandle> candles) {
        final List<TickCandle> rests = new ArrayList<>(candles.size());
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            final SplitCandle split = instrument(candle).split();
            if (split != null) {
                setPrice(candle, split.priceTicks());
                instrument(candle).split(null);
            }
            rests.add(split == null ? candle : split.rest());
            timedOrders.get(candle.instrumentId()).end(candle, rests.getLast());
        }
        return rests;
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
            throw new IOException("the strategy uses bars of " + UnitWords.duration(barNs) + ", but the candles of "
                    + instrument.venueBook().listing().symbol() + " are " + UnitWords.duration(lengthNs)
                    + " long: a bar must be a whole number of candles. Use longer bars or finer data");
        }
    }
}
