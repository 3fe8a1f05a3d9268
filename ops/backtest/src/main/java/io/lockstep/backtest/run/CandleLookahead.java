package io.lockstep.backtest.run;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.backtest.cell.UpcomingCandles;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Finds candles before their close. They are usually in the step that is about to be played. If funding or shorter candles come
 * first, a second playback reads ahead.
 */
final class CandleLookahead implements UpcomingCandles, Closeable {
    private final PastMarket market;
    private final Map<Integer, TickCandle> ofStep = new HashMap<>();
    private final Map<Integer, Queue<TickCandle>> later = new HashMap<>();
    private @Nullable CandleStep step;
    private long stepNs;
    private boolean isIndexed;
    private @Nullable Playback ahead;
    private boolean hasEnded;

    CandleLookahead(PastMarket market) {
        this.market = market;
    }

    /** To be called before the clock advances to a step. */
    void onStep(long timeNs, @Nullable CandleStep candles) {
        stepNs = timeNs;
        step = candles == null || candles.isOpening() ? null : candles;
        isIndexed = false;
    }

    @Override
    public @Nullable TickCandle at(int instrumentId, long timeNs, long expectedCloseNs) {
        if (!isIndexed && step != null) {
            step.candles().forEach(candle -> ofStep.put(candle.instrumentId(), candle));
            isIndexed = true;
        }
        final TickCandle next = ofStep.get(instrumentId);
        if (next != null && next.closeNs() > timeNs) {
            return next.openNs() <= timeNs ? next : null;
        }
        return expectedCloseNs > stepNs + 1 ? readAhead(instrumentId, timeNs, expectedCloseNs) : null;
    }

    private @Nullable TickCandle readAhead(int instrumentId, long timeNs, long expectedCloseNs) {
        final long untilNs = expectedCloseNs + TickCandle.lengthToleranceNs(expectedCloseNs - timeNs);
        final Queue<TickCandle> candles = pending(instrumentId);
        try {
            if (ahead == null) {
                ahead = market.play(new Crowd());
            }
            while (after(candles, timeNs).isEmpty() && !hasEnded && ahead.timeNs() < untilNs) {
                readStep(ahead);
            }
        } catch (IOException e) {
            hasEnded = true; // the first playback reports the problem when it gets there
        }
        final TickCandle candle = candles.peek();
        return candle != null && candle.openNs() <= timeNs ? candle : null;
    }

    /** Drops the candles that have closed by a time. */
    private static Queue<TickCandle> after(Queue<TickCandle> candles, long timeNs) {
        while (!candles.isEmpty() && candles.element().closeNs() <= timeNs) {
            candles.remove();
        }
        return candles;
    }

    private void readStep(Playback playback) throws IOException {
        hasEnded = !playback.next();
        if (hasEnded) {
            return;
        }
        playback.tell();
        final CandleStep candles = playback.candles();
        if (candles != null && !candles.isOpening() && candles.closeNs() > stepNs) {
            candles.candles().forEach(candle -> pending(candle.instrumentId()).add(candle));
        }
    }

    /** The instrument's candles that have been read ahead, and not played yet. */
    private Queue<TickCandle> pending(int instrumentId) {
        return after(later.computeIfAbsent(instrumentId, _ -> new ArrayDeque<>()), stepNs);
    }

    @Override
    public void close() throws IOException {
        if (ahead != null) {
            ahead.close();
        }
    }
}
