package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.venue.exchange.BacktestControls;
import io.lockstep.venue.exchange.book.PaperBook;
import org.jspecify.annotations.Nullable;

/** One instrument in a paper cell: its books at the venue and in the engine, and the conversion between their ticks. */
final class SimulatedInstrument {
    private final SimulatedExchange exchange;
    private final PaperBook venueBook;
    private final Book engineBook;
    private final MarginMonitor.Contract margin;
    private final long engineTicksPerTick;
    private final long maxVenueTicks;
    private final long priceStepTicks;
    private long candleLengthNs;
    private @Nullable SplitCandle split;

    SimulatedInstrument(
            SimulatedExchange exchange, PaperBook venueBook, Book engineBook, MarginMonitor.Contract margin) {
        this.exchange = exchange;
        this.venueBook = venueBook;
        this.engineBook = engineBook;
        this.margin = margin;
        engineTicksPerTick = Math.powExact(
                10L,
                venueBook.listing().rules().priceExponent()
                        - engineBook.instrument().priceExponent());
        maxVenueTicks = Long.MAX_VALUE / engineTicksPerTick;
        priceStepTicks = venueBook.listing().rules().priceStepTicks();
    }

    /** In the venue's ticks. */
    long priceStepTicks() {
        return priceStepTicks;
    }

    SimulatedExchange exchange() {
        return exchange;
    }

    BacktestControls venue() {
        return exchange.controls();
    }

    PaperBook venueBook() {
        return venueBook;
    }

    Book engineBook() {
        return engineBook;
    }

    MarginMonitor.Contract margin() {
        return margin;
    }

    /** A price that is too large for the engine's ticks becomes one that the engine rejects. */
    long toEngine(long venueTicks) {
        return venueTicks >= 0 && venueTicks <= maxVenueTicks ? venueTicks * engineTicksPerTick : -1;
    }

    /** @param direction 1 rounds up, -1 rounds down */
    long toVenue(long engineTicks, int direction) {
        return direction > 0
                ? Math.ceilDiv(engineTicks, engineTicksPerTick)
                : Math.floorDiv(engineTicks, engineTicksPerTick);
    }

    /** The length of the candle that set the current price; 0 if finer data did. */
    long candleLengthNs() {
        return candleLengthNs;
    }

    void candleLengthNs(long lengthNs) {
        candleLengthNs = lengthNs;
    }

    /** The current candle, if a part of it has been played. */
    @Nullable
    SplitCandle split() {
        return split;
    }

    void split(@Nullable SplitCandle candle) {
        split = candle;
    }
}
