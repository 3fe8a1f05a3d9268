package io.lockstep.backtest.data;

import io.lockstep.backtest.cell.MarkCandle;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.Candle;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the mark candles of one contract alongside its traded candles. */
final class MarkCandles implements Closeable {
    private final EventSource source;
    private final double ticksPerUnit;
    private MarkCandle current = new MarkCandle(0, 0, 0, 0);

    MarkCandles(List<MarketFile> files, FeedInstrument instrument) {
        source = new TradableEvents(MarketFiles.merge(files));
        ticksPerUnit = files.isEmpty()
                ? 0
                : Math.pow(10, source.instruments().getFirst().priceExponent() - instrument.priceExponent());
    }

    /** Null if the data has none that covers the whole candle. Shorter mark candles are combined. */
    @Nullable
    MarkCandle covering(Candle candle) throws IOException {
        while (current.closeNs() < candle.closeTimeNs() && source.next()) {
            final MarketEvent event = source.event();
            if (event.kind() == MarketEvent.Kind.CANDLE && event.timeNs() > current.closeNs()) {
                final long low = Math.round(event.low() * ticksPerUnit);
                final long high = Math.round(event.high() * ticksPerUnit);
                current = event.openTimeNs() > candle.openTimeNs() && event.openTimeNs() == current.closeNs()
                        ? new MarkCandle(
                                current.openNs(),
                                event.timeNs(),
                                Math.min(low, current.low()),
                                Math.max(high, current.high()))
                        : new MarkCandle(event.openTimeNs(), event.timeNs(), low, high);
            }
        }
        return current.openNs() <= candle.openTimeNs() && current.closeNs() >= candle.closeTimeNs() ? current : null;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
