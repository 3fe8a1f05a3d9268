package io.lockstep.backtest.data;

import io.lockstep.codecs.log.Side;
import io.lockstep.marketfiles.events.Candle;
import io.lockstep.marketfiles.events.MarketListener;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells each of a table's instruments what is its own. What nobody wants has no instrument. */
final class TableEvents implements MarketListener {
    private final List<@Nullable TableInstrument> instruments;
    private @Nullable TableInstrument updated;

    TableEvents(List<@Nullable TableInstrument> instruments) {
        this.instruments = instruments;
    }

    @Override
    public void quote(long timeNs, int instrument, long bid, long bidQuantity, long ask, long askQuantity) {
        final TableInstrument of = instruments.get(instrument);
        if (of != null) {
            of.quote(timeNs, bid, bidQuantity, ask, askQuantity);
        }
    }

    @Override
    public void trade(long timeNs, int instrument, Side aggressor, long tradeId, long price, long quantity) {
        final TableInstrument of = instruments.get(instrument);
        if (of != null) {
            of.trade(timeNs, aggressor, tradeId, price, quantity);
        }
    }

    @Override
    public void depthBegin(long timeNs, int instrument, boolean isSnapshot) {
        updated = instruments.get(instrument);
        if (updated != null) {
            updated.depthBegin(timeNs, isSnapshot);
        }
    }

    @Override
    public void depthLevel(Side side, long price, long quantity) {
        if (updated != null) {
            updated.depthLevel(side, price, quantity);
        }
    }

    @Override
    public void depthEnd() {
        if (updated != null) {
            updated.depthEnd();
        }
    }

    @Override
    public void candle(int instrument, Candle candle) {
        throw new IllegalStateException("candles are played as steps, not as single events");
    }

    @Nullable
    TableInstrument instrument(int instrument) {
        return instruments.get(instrument);
    }

    @Override
    public void mark(
            long timeNs, int instrument, long markPrice, long indexPrice, long fundingRatePpb, long nextFundingNs) {
        final TableInstrument of = instruments.get(instrument);
        if (of != null) {
            of.mark(timeNs, markPrice, indexPrice, fundingRatePpb, nextFundingNs);
        }
    }

    @Override
    public void funding(long timeNs, int instrument, long ratePpb) {
        final TableInstrument of = instruments.get(instrument);
        if (of != null) {
            of.funding(timeNs, ratePpb);
        }
    }

    void close() throws IOException {
        for (final TableInstrument each : instruments) {
            if (each != null) {
                each.candles().close();
            }
        }
    }
}
