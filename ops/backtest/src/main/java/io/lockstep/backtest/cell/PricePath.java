package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.CandleInputs;
import io.lockstep.venue.exchange.BacktestControls;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves the price of one instrument through a candle, or a part of one. It stops at each price where an order executes or an account
 * is liquidated, and lets the engine and the venue react. On the way, it pulls back to trailing stops.
 *
 * <p>One rule orders the prices: whatever may have happened to a position's disadvantage does happen, and whatever may have come
 * too early to help it does not help it. So every stop within the range is hit, and what is bought on a dip never sees the high.
 */
final class PricePath {
    /** Within a candle the quantity is not limited, so that a stop always closes the whole position. */
    private static final long UNLIMITED_LOTS = Long.MAX_VALUE / 4;

    /** Bounds the reactions at one price, for a strategy that answers every order event with another order. */
    private static final int MAX_ROUNDS = 8;

    private final SimulatedInstrument instrument;
    private final VirtualLog log;
    private final CandleInputs engine;
    private final BacktestControls venue;
    private final Runnable settle;
    private final OrderLevels levels;
    private long priceTicks;
    private long shownTicks;
    private int firstDirection;

    /** The side of a position that has grown on the way to its adverse extreme; otherwise 0. */
    private int grownSide;

    /** The quantity that limit orders could have added to the position before an exit. */
    private long entryLots;

    private boolean isAmbiguous;
    private final List<Shard> shards = new ArrayList<>();
    private int knownShards;
    private @Nullable PossibleExits possibleExits;
    private ExitRange exitRange = ExitRange.NONE;

    /** @param settle delivers all pending requests and reports */
    PricePath(SimulatedInstrument instrument, OrderLevels levels, VirtualLog log, Runnable settle) {
        this.instrument = instrument;
        this.log = log;
        venue = instrument.venue();
        this.settle = settle;
        engine = log.engine().candles();
        this.levels = levels;
    }

    SimulatedInstrument instrument() {
        return instrument;
    }

    /** Jumps to the open: a stop that the gap has passed fills there. */
    void open(TickCandle candle) {
        final long previous = instrument.toVenue(instrument.engineBook().bidTicks(), -1);
        isAmbiguous = false;
        possibleExits = null;
        grownSide = 0;
        entryLots = 0;
        moveTo(candle, candle.open(), candle.open() > previous ? 1 : -1);
    }

    /** After the stops comes the adverse extreme, unless limit orders would enter on the way there: they then fill last. */
    void toFirstExtreme(TickCandle candle) {
        toStops(candle, _ -> true);
        final int side = Long.signum(positionLots());
        entryLots = side != 0 && reachesLiquidation(candle, -side) ? 0 : levels.entryLots(candle);
        firstDirection = entryLots != 0 ? Long.signum(entryLots) : side != 0 ? -side : -1;
        walkTo(candle, candle.extreme(firstDirection));
    }

    /** A stop loss that was placed after the first extreme may have been hit by it. */
    void toSecondExtreme(TickCandle candle) {
        walkTo(candle, candle.extreme(-firstDirection));
        toStops(candle, OrderLevels::isFixedStopLoss);
    }

    /** Each fill can place or move further stops. */
    private void toStops(TickCandle candle, Predicate<SyntheticOrder> kind) {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            final long ticks = levels.worstStop(candle, kind);
            if (ticks == 0 || ticks == priceTicks) {
                return;
            }
            walkTo(candle, ticks);
        }
    }

    void toClose(TickCandle candle) {
        for (int direction = -1; direction <= 1; direction += 2) {
            for (final TrailingStop stop : levels.trailingStops(direction)) {
                if (stop.isPassedBeforeClose(candle)) {
                    walkStraightTo(candle, stop.triggerTicks(stop.bestTicks()));
                }
            }
        }
        walkTo(candle, candle.close());
        if (grownSide != 0) { // its exits may have met the favourable extreme after all
            exitRange = exitRange.plus(PossibleExits.of(candle, grownSide, levels)
                    .around(candle.close(), positionLots(), candle, instrument));
        }
    }

    /** Matches the orders that were placed during the candle against its close. */
    void matchAtClose(TickCandle candle) {
        moveTo(candle, candle.close(), -1);
    }

    /** Whether a stop loss or a liquidation closed a position whose target was also within the latest candle's range. */
    boolean isAmbiguous() {
        return isAmbiguous;
    }

    ExitRange exitRange() {
        return exitRange;
    }

    private boolean reachesLiquidation(TickCandle candle, int direction) {
        final long ticks = instrument.margin().isSafe(candle.low(), candle.high())
                ? 0
                : instrument.margin().liquidationTicks(direction);
        return ticks > 0 && direction * (candle.extreme(direction) - ticks) >= 0;
    }

    private long positionLots() {
        for (; knownShards < log.state().shards().end(); knownShards++) {
            final Shard shard = log.state().shards().find(knownShards);
            if (shard != null && shard.book() == instrument.engineBook()) {
                shards.add(shard);
            }
        }
        long lots = 0;
        for (int i = 0; i < shards.size(); i++) {
            lots += shards.get(i).position().lots();
        }
        return lots;
    }

    /** Like any other stop, a trailing stop wins against a target if the candle leaves room for both. */
    private void walkTo(TickCandle candle, long toTicks) {
        final int direction = Long.signum(toTicks - priceTicks);
        final List<TrailingStop> stops = levels.trailingStops(direction);
        stops.sort(Comparator.comparingLong(stop -> direction * stop.peakTicks(candle)));
        for (final TrailingStop stop : stops) {
            final long targetTicks = levels.nearestExit(candle, direction);
            final boolean meetsTarget = targetTicks != 0
                    && direction * (targetTicks - stop.bestTicks()) > 0
                    && direction * (targetTicks - stop.peakTicks(candle)) <= 0;
            final long peakTicks = meetsTarget ? targetTicks - direction : stop.peakTicks(candle);
            final long triggerTicks = stop.triggerTicks(peakTicks);
            if (direction * (toTicks - peakTicks) > 0
                    && triggerTicks >= candle.low()
                    && triggerTicks <= candle.high()) {
                walkStraightTo(candle, peakTicks);
                walkStraightTo(candle, triggerTicks);
            }
        }
        walkStraightTo(candle, toTicks);
    }

    private void walkStraightTo(TickCandle candle, long toTicks) {
        final int direction = Long.signum(toTicks - priceTicks);
        while (priceTicks != toTicks) {
            long next = levels.next(priceTicks, toTicks);
            final long liquidation = instrument.margin().isSafe(next, next)
                    ? 0
                    : instrument.margin().liquidationTicks(direction);
            if (liquidation > 0 && direction * (liquidation - next) < 0) {
                next = direction * (liquidation - priceTicks) > 0 ? liquidation : priceTicks + direction;
                isAmbiguous |= levels.reachesTarget(candle);
            }
            isAmbiguous |= levels.isAmbiguous(candle, next);
            step(candle, next, direction);
        }
    }

    /** Moves the price, and measures how uncertain an exit at it is. */
    private void step(TickCandle candle, long ticks, int direction) {
        final long lots = positionLots();
        if (lots != 0 && possibleExits == null) {
            possibleExits = PossibleExits.of(candle, Long.signum(lots), levels);
        }
        moveTo(candle, ticks, direction);
        final long newLots = positionLots();
        if (newLots == lots) {
            return;
        }
        if (possibleExits != null && newLots == 0) {
            final long dipTicks = Long.signum(lots) * (ticks - candle.extreme(-Long.signum(lots)));
            exitRange = exitRange
                    .plus(possibleExits.around(ticks, lots, candle, instrument))
                    .plus(ExitRange.of(instrument, candle, 0, dipTicks, entryLots));
        }
        possibleExits = null;
        final int side = Long.signum(newLots);
        if (side == -direction && side * (newLots - lots) > 0) {
            grownSide = side;
            entryLots = 0;
        } else if (side != grownSide) {
            grownSide = 0;
        }
    }

    /**
     * The venue's quote is one tick wide and trails the price, so that a stop fills at the price itself and a limit order only
     * once the price has passed it.
     */
    private void moveTo(TickCandle candle, long ticks, int direction) {
        priceTicks = ticks;
        final long bidTicks = direction > 0 ? ticks - 1 : ticks;
        venue.quote(instrument.venueBook(), candle.sequence(), bidTicks, bidTicks + 1, UNLIMITED_LOTS);
        instrument.margin().onPrice(ticks);
        // Only the way to the close certainly came after an entry on a dip, so no exit's trigger sees a better price.
        final long certainTicks = Math.max(grownSide * shownTicks, grownSide * candle.close());
        shownTicks = grownSide * ticks > certainTicks ? grownSide * certainTicks : ticks;
        final long engineTicks = instrument.toEngine(shownTicks);
        // An order that a fill releases must see this price too: it may already be past its trigger.
        for (int round = 0; round < MAX_ROUNDS; round++) {
            final long outputs = log.outputCount();
            engine.onPathPrice(instrument.engineBook(), engineTicks, candle.quoteLots());
            log.endDirectInput();
            settle.run();
            if (log.outputCount() == outputs) {
                return;
            }
        }
    }
}
