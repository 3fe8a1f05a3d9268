package io.lockstep.backtest.cell;

/** The worst and the best price at which the rest of a candle can close a position, over all paths between its extremes. */
record PossibleExits(long worstTicks, long bestTicks) {
    /** @param side 1 for a long position, -1 for a short one */
    static PossibleExits of(TickCandle candle, int side, OrderLevels levels) {
        // Prices are multiplied by the side, so that higher is better.
        final long adverse = side * candle.extreme(-side);
        final long favourable = side * candle.extreme(side);
        final long targetTicks = levels.nearestExit(candle, side);
        final long top = targetTicks == 0 ? favourable : side * targetTicks;
        final long stopTicks = levels.nearestExit(candle, -side);
        long worst = stopTicks == 0 ? top : side * stopTicks;
        if (targetTicks != 0 && favourable - top < levels.priceStepTicks()) {
            // The extreme is a trade, so the quote that triggers the target may have stayed one step short of it.
            worst = Math.min(worst, side * candle.close());
        }
        long best = targetTicks == 0 ? adverse : top;
        for (final TrailingStop stop : levels.trailingStops(side)) {
            final long highest = side * stop.triggerTicks(side * top);
            if (side * stop.bestTicks() <= top && highest >= adverse) {
                worst = Math.min(worst, Math.max(adverse, side * stop.triggerTicks(stop.bestTicks())));
                // Unless a stop lies within the range already, the position can also outlast the candle.
                best = Math.max(
                        best, stopTicks == 0 ? Math.max(highest, Math.min(top, side * candle.close())) : highest);
            }
        }
        return new PossibleExits(side * worst, side * best);
    }

    /** @param lots the signed position that was closed at this price */
    ExitRange around(long exitTicks, long lots, TickCandle candle, SimulatedInstrument instrument) {
        final int side = Long.signum(lots);
        return ExitRange.of(instrument, candle, side * (exitTicks - worstTicks), side * (bestTicks - exitTicks), lots);
    }
}
