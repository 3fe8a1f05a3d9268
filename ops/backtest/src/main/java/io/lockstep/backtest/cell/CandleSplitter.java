package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.strategy.TimerPrices;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** Splits candles at the engine's timers, and measures the uncertainty that this causes. {@link CandleFeed} plays the parts. */
final class CandleSplitter implements TimerPrices {
    /** A timer this soon after the open only reflects the latency of an order at the previous close. */
    private static final long AT_OPEN_NS = TimeUnit.SECONDS.toNanos(1);

    private final Slots<SimulatedInstrument> instruments;
    private final Slots<OrderLevels> levels;
    private final ObjLongConsumer<TickCandle> setPrice;
    private final Slots<TimedOrders> timedOrders = new Slots<>();
    private final Slots<RecentRanges> recentRanges = new Slots<>();
    private final DueTimers timers;
    private final Map<Integer, DueTimers.Scope> due = new TreeMap<>();

    /** The candles whose drawn price the due timers of strategies must not see. */
    private final List<SplitCandle> hiddenFromCallbacks = new ArrayList<>();
    /** By instrument: the end of the latest whole candle, or the open after a gap. */
    private final long[] playedNs;

    private UpcomingCandles upcoming = UpcomingCandles.NONE;
    private boolean hasTimedOrders;

    /** @param setPrice sets the bid in the engine's book of a candle's instrument */
    CandleSplitter(
            EngineState engine,
            Slots<SimulatedInstrument> instruments,
            Slots<OrderLevels> levels,
            ObjLongConsumer<TickCandle> setPrice) {
        this.instruments = instruments;
        this.levels = levels;
        this.setPrice = setPrice;
        playedNs = new long[instruments.end()];
        timers = new DueTimers(
                engine, (id, scope) -> due.merge(id, scope, BinaryOperator.maxBy(Comparator.naturalOrder())));
        for (int id = 0; id < instruments.end(); id++) {
            if (instruments.find(id) != null) {
                timedOrders.put(id, new TimedOrders(instruments.get(id), levels.get(id)));
                recentRanges.put(id, new RecentRanges());
            }
        }
    }

    void readAhead(UpcomingCandles candles) {
        upcoming = candles;
    }

    ExitRange range(int instrumentId) {
        return timedOrders.get(instrumentId).range();
    }

    /** Finds the instruments that the timers due by a time concern, and returns whether there is any. */
    boolean findDue(long dueNs) {
        due.clear();
        hiddenFromCallbacks.clear();
        timers.report(dueNs);
        return !due.isEmpty();
    }

    /** Returns the part of each such instrument's candle that precedes the timers. */
    List<TickCandle> takeParts(long dueNs) {
        final List<TickCandle> parts = new ArrayList<>();
        due.forEach((id, scope) -> takePart(id, scope, dueNs, parts));
        return parts;
    }

    /** Sets the prices that the timers' orders and stops meet. To be called after the parts have been played. */
    void showPrices() {
        due.forEach((id, scope) -> {
            final SplitCandle split = instruments.get(id).split();
            if (split != null) {
                setPrice.accept(split.whole(), split.priceTicks());
                if (scope == DueTimers.Scope.CALLBACK) {
                    hiddenFromCallbacks.add(split);
                    timedOrders.get(id).beforeCallback();
                }
            }
        });
    }

    @Override
    public void beforeCallback() {
        hiddenFromCallbacks.forEach(
                split -> setPrice.accept(split.whole(), split.whole().open()));
    }

    @Override
    public void afterCallback() {
        hiddenFromCallbacks.forEach(split -> setPrice.accept(split.whole(), split.priceTicks()));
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
            split = new SplitCandle(whole, instrument.priceStepTicks(), recentRanges.get(id));
            instrument.split(split);
        } else {
            setPrice.accept(whole, split.priceTicks());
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

    /** The candle that follows an instrument's latest one without a gap; null if there is none. */
    @Nullable
    TickCandle nextCandle(int instrumentId) {
        final long closeNs = playedNs[instrumentId];
        final TickCandle next = upcoming.at(
                instrumentId, closeNs, closeNs + instruments.get(instrumentId).candleLengthNs());
        return next != null && next.movesPrice() ? next : null;
    }

    /** Notes an order that trades at the price between two parts. */
    void onMarketOrder(int instrumentId, int side, long lots) {
        final SplitCandle split = instruments.get(instrumentId).split();
        if (split != null) {
            timedOrders.get(instrumentId).onMarketOrder(split.whole(), split.priceTicks(), side, lots);
        }
    }

    /** Ends a step's candles, and returns the unplayed remainder of each. */
    List<TickCandle> takeRests(CandleStep step) {
        hiddenFromCallbacks.clear();
        final List<TickCandle> candles = step.candles();
        final List<TickCandle> rests = hasTimedOrders ? new ArrayList<>(candles.size()) : candles;
        for (int i = 0; i < candles.size(); i++) {
            final TickCandle candle = candles.get(i);
            playedNs[candle.instrumentId()] = step.isOpening() ? candle.openNs() : candle.closeNs();
            recentRanges.get(candle.instrumentId()).add(candle);
            if (hasTimedOrders) {
                rests.add(takeRest(candle));
            }
        }
        return rests;
    }

    private TickCandle takeRest(TickCandle candle) {
        final SimulatedInstrument instrument = instruments.get(candle.instrumentId());
        final SplitCandle split = instrument.split();
        if (split != null) {
            setPrice.accept(candle, split.priceTicks());
            instrument.split(null);
        }
        final TickCandle rest = split == null ? candle : split.rest();
        timedOrders.get(candle.instrumentId()).end(candle, rest);
        return rest;
    }
}
