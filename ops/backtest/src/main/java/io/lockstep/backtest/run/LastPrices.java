package io.lockstep.backtest.run;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import java.io.IOException;
import org.agrona.collections.Long2LongHashMap;

/** The time of each instrument's last candle or quote. */
final class LastPrices extends Crowd {
    private final Long2LongHashMap timesNs = new Long2LongHashMap(0);

    LastPrices(PastMarket market, long toNs) throws IOException {
        try (Playback playback = market.play(this)) {
            while (playback.next() && playback.timeNs() < toNs) {
                playback.tell();
                final CandleStep step = playback.candles();
                if (step != null) {
                    step.candles().forEach(candle -> timesNs.put(candle.instrumentId(), candle.closeNs()));
                }
            }
        }
    }

    long timeNs(int instrumentId) {
        return timesNs.get(instrumentId);
    }

    @Override
    public void bestQuote(
            long timeNs, int instrumentId, long sequence, long bidTicks, long bidLots, long askTicks, long askLots) {
        timesNs.put(instrumentId, timeNs);
    }
}
