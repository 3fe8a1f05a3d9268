package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.strategy.CandleInputs;
import io.lockstep.venue.exchange.BacktestControls;

/**
 * Moves the price of one instrument through a candle: to the open, to the extreme that hurts the position, to the other extreme,
 * and to the close. It stops at each price where an order executes or an account is liquidated, and lets the engine and the venue
 * react. The order of the extremes depends on orders and positions, never on the close.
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

    /** @param settle delivers all pending requests and reports */
    PricePath(SimulatedInstrument instrument, VirtualLog log, BacktestControls venue, Runnable settle) {
        this.instrument = instrument;
        this.log = log;
        this.venue = venue;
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
        moveTo(candle, candle.open(), candle.open() > previous ? 1 : -1);
    }

    /**
     * With a position, the adverse extreme comes first, so a stop wins against a target. Without one, the extreme that is adverse
     * to the entry orders comes last, so a new position is exposed to it.
     */
    void toFirstExtreme(TickCandle candle) {
        final long positionLots = positionLots();
        final boolean isHighFirst = positionLots == 0 ? levels.netLots(candle) > 0 : positionLots < 0;
        firstDirection = isHighFirst ? 1 : -1;
        walkTo(candle, extreme(candle, firstDirection));
    }

    /** A stop loss that was placed after the first extreme may have been hit by it, so the price then returns there. */
    void toSecondExtreme(TickCandle candle) {
        walkTo(candle, extreme(candle, -firstDirection));
        if (levels.reachesFixedStop(candle, firstDirection)) {
            walkTo(candle, extreme(candle, firstDirection));
        }
    }

    void toClose(TickCandle candle) {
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

    private static long extreme(TickCandle candle, int direction) {
        return direction > 0 ? candle.high() : candle.low();
    }

    private long positionLots() {
        final Slots<Shard> shards = log.state().shards();
        long lots = 0;
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && shard.book() == instrument.engineBook()) {
                lots += shard.position().lots();
            }
        }
        return lots;
    }

    private void walkTo(TickCandle candle, long toTicks) {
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
            moveTo(candle, next, direction);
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
