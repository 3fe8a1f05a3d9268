package io.lockstep.backtest.data;

import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.marketfiles.events.Candle;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The candles of one instrument, in ticks and lots. Finer data takes precedence: of a candle whose period had trades or shorter
 * candles, only the part that they did not show is played.
 */
final class TableCandles {
    /** At the close, orders can take this fraction of the candle's volume. */
    private static final int VOLUME_DIVISOR = 4;

    /** The length given to the remainder of a candle after trades, so that it fits any bar of whole milliseconds. */
    private static final long SHORTEST_BAR_NS = 1_000_000;

    private final TableInstrument instrument;
    private final boolean hasVolumes;
    private final MarkCandles marks;
    private final CandleCoverage coverage = new CandleCoverage();
    private @Nullable TickCandle current;
    private boolean isAfterGap;
    private long quoteLots;

    /** The end of the latest trade or candle, that candle's length (0 for a trade), and its last price. */
    private long tradedUntilNs;

    private long tradedLengthNs;
    private long lastTicks;
    private long quotedNs;

    TableCandles(TableInstrument instrument, boolean hasVolumes, MarkCandles marks) {
        this.marks = marks;
        this.instrument = instrument;
        this.hasVolumes = hasVolumes;
    }

    void onTrade(long timeNs, long ticks) {
        tradedUntilNs = timeNs + 1;
        tradedLengthNs = 0;
        lastTicks = ticks;
        coverage.add(ticks, ticks);
    }

    /** The data has a quote or a depth update. */
    void onQuote(long timeNs) {
        quotedNs = timeNs;
    }

    /**
     * Takes the next candle of the files. Of those that close together, the shortest must come first.
     *
     * @return whether it starts a new {@link #current} candle
     */
    boolean add(Candle candle) throws IOException {
        final long lengthNs = candle.closeTimeNs() - candle.openTimeNs();
        final CandleCoverage.Range shown = coverage.sincePrevious(lengthNs);
        final TickCandle previous = current;
        final TickCandle next = candle.openTimeNs() < tradedUntilNs && lengthNs > tradedLengthNs
                ? remainder(candle, shown)
                : whole(candle);
        if (next != null) {
            coverage.add(next.low(), next.high());
        }
        shown.clear();
        if (next == null) {
            return false;
        }
        final boolean isNew = previous == null || previous.closeNs() != next.closeNs();
        current = previous == null || isNew ? next : widen(previous, next);
        if (isNew) {
            isAfterGap = next.movesPrice() && next.openNs() > tradedUntilNs;
            tradedUntilNs = next.closeNs();
            tradedLengthNs = next.closeNs() - next.openNs();
            lastTicks = next.close();
            instrument.onCandleClose(lastTicks);
        }
        return isNew;
    }

    void close() throws IOException {
        marks.close();
    }

    private TickCandle whole(Candle candle) throws IOException {
        final long open = instrument.nearest(candle.open());
        final long close = instrument.nearest(candle.close());
        final long high = Math.max(instrument.nearest(candle.high()), Math.max(open, close));
        final long low = Math.min(instrument.nearest(candle.low()), Math.min(open, close));
        // A price range proves that there were trades, whatever the volume column contains.
        final long volumeLots =
                hasVolumes ? Math.max(instrument.lots(candle.volume()), high > low ? 1 : 0) : instrument.maxLots();
        if (hasVolumes && candle.volume() > 0) {
            quoteLots = Math.max(1, volumeLots / VOLUME_DIVISOR);
        } else if (quoteLots == 0) {
            quoteLots = instrument.maxLots();
        }
        return new TickCandle(
                instrument.number(),
                instrument.nextSequence(),
                candle.openTimeNs(),
                candle.closeTimeNs(),
                open,
                high,
                low,
                close,
                volumeLots,
                quoteLots,
                quotedNs < candle.openTimeNs() || quotedNs == 0,
                marks.covering(candle));
    }

    /** The extremes and the close that the finer data missed, as a last short candle; null if it missed nothing. */
    private @Nullable TickCandle remainder(Candle candle, CandleCoverage.Range shown) throws IOException {
        final TickCandle all = whole(candle);
        final boolean missedHigh = all.high() > shown.high();
        final boolean missedLow = all.low() < shown.low();
        final boolean missedClose = tradedLengthNs > 0 && tradedUntilNs < all.closeNs();
        if (!all.movesPrice() || !(missedHigh || missedLow || missedClose)) {
            return null;
        }
        return new TickCandle(
                all.instrumentId(),
                all.sequence(),
                all.closeNs() - (tradedLengthNs > 0 ? tradedLengthNs : SHORTEST_BAR_NS),
                all.closeNs(),
                lastTicks,
                Math.max(lastTicks, missedHigh ? all.high() : all.close()),
                Math.min(lastTicks, missedLow ? all.low() : all.close()),
                all.close(),
                1,
                all.quoteLots(),
                true,
                all.marks());
    }

    private static TickCandle widen(TickCandle fine, TickCandle remainder) {
        return new TickCandle(
                fine.instrumentId(),
                remainder.sequence(),
                fine.openNs(),
                fine.closeNs(),
                fine.open(),
                Math.max(fine.high(), remainder.high()),
                Math.min(fine.low(), remainder.low()),
                fine.close(),
                fine.volumeLots(),
                fine.quoteLots(),
                fine.movesPrice(),
                fine.marks());
    }

    TickCandle current() {
        return Objects.requireNonNull(current);
    }

    /** Whether the current candle is the first, or follows a period without data. */
    boolean isAfterGap() {
        return isAfterGap;
    }

    /** The current candle as it was known at its open: neither its range nor its volume. */
    TickCandle opening() {
        final TickCandle candle = current();
        final long open = candle.open();
        return new TickCandle(
                candle.instrumentId(),
                candle.sequence(),
                candle.openNs(),
                candle.closeNs(),
                open,
                open,
                open,
                open,
                0,
                instrument.maxLots(),
                true,
                null);
    }
}
