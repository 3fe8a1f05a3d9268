package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.order.Stop;

/** Evaluates a {@link Stop} on each price, and tracks the best price for a trailing stop. */
final class StopTrigger {
    private static final long NOT_TRAILING = 0;

    private final Stop stop;
    private long bestTicks = NOT_TRAILING;

    StopTrigger(Stop stop) {
        this.stop = stop;
    }

    /** @return whether what the order waits for has come with this price */
    boolean sees(long priceTicks) {
        if (!stop.isTrailing()) {
            return stop.isReached(priceTicks);
        }
        if (bestTicks == NOT_TRAILING) {
            bestTicks = stop.ticks() == 0 || stop.isReached(priceTicks) ? priceTicks : NOT_TRAILING;
            return false;
        }
        bestTicks = stop.best(bestTicks, priceTicks);
        return stop.hasTurned(bestTicks, priceTicks);
    }
}
