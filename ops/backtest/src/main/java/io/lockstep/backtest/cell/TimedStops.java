package io.lockstep.backtest.cell;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures the uncertainty of one instrument's stop losses in candles with a strategy's timer. If timers set, move or remove stops, a
 * stop within such a candle's range may have sold at any of its prices, or not at all.
 */
final class TimedStops {
    private final SimulatedInstrument instrument;
    private final OrderLevels levels;

    private @Nullable List<OrderLevels.Level> beforeCallback;
    private boolean doTimersChangeStops;
    private boolean hasCallback;
    /** The largest stop order within the current candle's range; null if there is none. */
    private OrderLevels.@Nullable Level stop;
    /** The price at which a part has reached a stop; 0 if none has. */
    private long exitTicks;

    private ExitRange range = ExitRange.NONE;

    TimedStops(SimulatedInstrument instrument, OrderLevels levels) {
        this.instrument = instrument;
        this.levels = levels;
    }

    void beforeCallback() {
        beforeCallback = levels.stopLosses();
        hasCallback = true;
    }

    void beforePart(TickCandle whole, TickCandle part) {
        doTimersChangeStops |= beforeCallback != null && !beforeCallback.equals(levels.stopLosses());
        beforeCallback = null;
        for (final OrderLevels.Level each : levels.stopLossesWithin(whole)) {
            stop = stop == null || each.lots() > stop.lots() ? each : stop;
            if (exitTicks == 0 && each.side() * (part.extreme(each.side()) - each.ticks()) >= 0) {
                exitTicks = Math.clamp(each.ticks(), part.low(), part.high());
            }
        }
    }

    /** A position that outlasts the candle counts as if it ended at the close. */
    void end(TickCandle whole) {
        if (hasCallback && stop != null) {
            final int side = stop.side();
            final long ticks = exitTicks == 0 ? whole.close() : exitTicks;
            final long worseTicks = side * (whole.extreme(side) - ticks);
            final long betterTicks = side * (ticks - whole.extreme(-side));
            range = range.plus(ExitRange.of(instrument, whole, worseTicks, betterTicks, stop.lots())
                    .asTimedOrder());
        }
        hasCallback = false;
        stop = null;
        exitTicks = 0;
    }

    ExitRange range() {
        return doTimersChangeStops ? range : ExitRange.NONE;
    }
}
