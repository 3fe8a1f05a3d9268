package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.CandleInputs;
import io.lockstep.venue.exchange.BacktestControls;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Moves the price of one instrument through a candle: to the open, to the extreme that hurts the position, to the other extreme,
 * and to the close. It stops at each price where an order executes or an account is liquidated, and lets the engine and the venue
 * react. On the way, it pulls back to trailing stops.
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
    private int firstDirection;
    private boolean isAmbiguous;
    private final List<Shard> shards = new ArrayList<>();
    private int knownShards;
    private @Nullable PossibleExits possibleExits;
    private ExitRange exitRange = ExitRange.NONE;

    /** @param settle delivers all pending requests and reports */
    PricePath(SimulatedInstrument instrument, VirtualLog log, Runnable settle) {
        this.instrument = instrument;
        this.log = log;
        venue = instrument.venue();
        this.settle = settle;
        engine = log.engine().candles();
        levels = new OrderLevels(log.state().orders(), instrument);
    }

    SimulatedInstrument instrument() {
        return instrument;
    }

    /** Jumps to the open: a stop that the gap has passed fills there. */
    void open(TickCandle candle) {
        final long previous = instrument.toVenue(instrument.engineBook().bidTicks(), -1);
        isAmbiguous = false;
        possibleExits = null;
        moveTo(candle, candle.open(), candle.open() > previous ? 1 : -1);
    }

    /**
     * With a position, the adverse extreme comes first, so a stop wins against a target. Without one, the extreme that is adverse
     * to the entry orders comes last, so a new position is exposed to it. A stop entry fills before both extremes, because another fill could
     * cancel it. An addition by a limit order comes after the favourable extreme, which it must not profit from.
     */
    void toFirstExtreme(TickCandle candle) {
        final long entryTicks = levels.worstStopEntry(candle);
        if (entryTicks != 0 && !levels.reachesTarget(candle)) {
            walkTo(candle, entryTicks);
        }
        final int side = Long.signum(positionLots());
        if (side == 0) {
            firstDirection = levels.netLots(candle) > 0 ? 1 : -1;
        } else {
            firstDirection = levels.mayAverageDown(candle) && !reachesLiquidation(candle, -side) ? side : -side;
        }
        walkTo(candle, candle.extreme(firstDirection));
    }

    /** A stop loss that was placed after the first extreme may have been hit by it, so the price then returns there. */
    void toSecondExtreme(TickCandle candle) {
        walkTo(candle, candle.extreme(-firstDirection));
        if (levels.reachesFixedStop(candle, firstDirection)) {
            walkTo(candle, candle.extreme(firstDirection));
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
        if (possibleExits != null && positionLots() != lots) {
            exitRange = positionLots() == 0
                    ? exitRange.plus(possibleExits.around(ticks, lots, candle, instrument))
                    : exitRange;
            possibleExits = null;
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
        final long engineTicks = instrument.toEngine(ticks);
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
