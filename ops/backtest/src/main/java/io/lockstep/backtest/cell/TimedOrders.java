package io.lockstep.backtest.cell;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Measures the uncertainty of one instrument's orders in a candle with timers. Each order within the candle's range might have
 * filled or not, and a market order might have met any of its prices.
 */
final class TimedOrders {
    private final SimulatedInstrument instrument;
    private final OrderLevels levels;
    private final TimedStops stops;

    /** Whether the played parts have reached each order. */
    private final Map<OrderLevels.Level, Boolean> reached = new LinkedHashMap<>();

    private ExitRange range = ExitRange.NONE;

    TimedOrders(SimulatedInstrument instrument, OrderLevels levels) {
        this.instrument = instrument;
        this.levels = levels;
        stops = new TimedStops(instrument, levels);
    }

    /** To be called between a part and the timer of a strategy. */
    void beforeCallback() {
        stops.beforeCallback();
    }

    /** Notes the open orders within a candle's range. */
    void beforeTimer(TickCandle whole) {
        levels.within(whole).forEach(level -> reached.putIfAbsent(level, false));
    }

    void beforePart(TickCandle whole, TickCandle part) {
        beforeTimer(whole);
        levels.within(part).forEach(level -> reached.put(level, true));
        stops.beforePart(whole, part);
    }

    void onMarketOrder(TickCandle whole, long ticks, int side, long lots) {
        final long worseTicks = side * (whole.extreme(side) - ticks);
        final long betterTicks = side * (ticks - whole.extreme(-side));
        range = range.plus(
                ExitRange.of(instrument, whole, worseTicks, betterTicks, lots).asTimedOrder());
    }

    /** To be called before the last part, or the whole candle, is played. A fill is worth its distance from the close. */
    void end(TickCandle whole, TickCandle rest) {
        if (reached.isEmpty() && rest.openNs() == whole.openNs()) {
            return;
        }
        beforePart(whole, rest);
        reached.forEach((level, isFilled) -> {
            final long change = (isFilled ? -1L : 1L) * level.side() * (whole.close() - level.ticks());
            range = range.plus(ExitRange.of(instrument, whole, -change, change, level.lots())
                    .asTimedOrder());
        });
        reached.clear();
        stops.end(whole);
    }

    ExitRange range() {
        return range.plus(stops.range());
    }
}
