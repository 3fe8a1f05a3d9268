package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a Feather file of regular candles without converting it to text. Any other file takes the general way, with its warnings. */
final class FeatherCandles implements EventSource {
    private final FeatherBatches batches;
    private final List<SourceInstrument> instruments;
    private final int number;
    private final long intervalNs;
    private final CandleRow candle = new CandleRow();
    private final MarketEvent event = new MarketEvent();
    private PackedColumns.@Nullable Cursor rows;
    private int nextBatch;

    FeatherCandles(FeatherBatches batches, long intervalNs, List<SourceInstrument> instruments, int number) {
        this.batches = batches;
        this.intervalNs = intervalNs;
        this.instruments = instruments;
        this.number = number;
    }

    @Override
    public boolean next() throws IOException {
        while (rows == null || !rows.next()) {
            if (nextBatch == batches.count()) {
                return false;
            }
            rows = batches.get(nextBatch++).cursor();
        }
        candle.openTimeNs = rows.get(0);
        candle.closeTimeNs = candle.openTimeNs + intervalNs;
        candle.open = rows.get(1);
        candle.high = rows.get(2);
        candle.low = rows.get(3);
        candle.close = rows.get(4);
        candle.volume = rows.get(5);
        event.candle(number, candle);
        return true;
    }

    @Override
    public List<SourceInstrument> instruments() {
        return instruments;
    }

    @Override
    public MarketEvent event() {
        return event;
    }

    @Override
    public double progress() {
        return rows == null ? 0 : (nextBatch - 1 + rows.progress()) / batches.count();
    }

    @Override
    public void close() {
        // The file is open only while a batch is decoded.
    }
}
