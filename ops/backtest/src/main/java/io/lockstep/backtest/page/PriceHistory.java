package io.lockstep.backtest.page;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The candles for the report's chart, from a second pass over the data. Tick data and short candles are aggregated, so that the
 * size of the page does not depend on the length of the data.
 */
public final class PriceHistory implements MarketData {
    private static final int MAX_CANDLES = 100_000;
    private static final int MAX_PER_INSTRUMENT = 20_000;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long[] INTERVAL_SECONDS = {1, 5, 15, 60, 300, 900, 3_600, 14_400, 86_400, 604_800};

    /** Prices are in the ticks of the feed instrument. */
    record Candle(long openNs, long open, long high, long low, long close) {}

    /** The candles of one instrument, oldest first. */
    static final class Candles {
        private final FeedInstrument instrument;
        private final List<Candle> all = new ArrayList<>();
        private long intervalNs;

        private Candles(FeedInstrument instrument, long intervalNs) {
            this.instrument = instrument;
            this.intervalNs = intervalNs;
        }

        FeedInstrument instrument() {
            return instrument;
        }

        List<Candle> all() {
            return all;
        }

        long intervalNs() {
            return intervalNs;
        }

        private void add(long openNs, long open, long high, long low, long close) {
            final Candle last = all.isEmpty() ? null : all.getLast();
            if (last == null || openNs > last.openNs) {
                all.add(new Candle(openNs, open, high, low, close));
            } else if (close != last.close || high > last.high || low < last.low) {
                all.set(
                        all.size() - 1,
                        new Candle(last.openNs, last.open, Math.max(high, last.high), Math.min(low, last.low), close));
            }
        }
    }

    private final List<Candles> instruments = new ArrayList<>();
    private final long fromNs;
    private final long intervalNs;
    private long nowNs;

    private PriceHistory(List<FeedInstrument> all, long fromNs, long toNs) {
        this.fromNs = fromNs;
        intervalNs = intervalNs(toNs - fromNs, all.size());
        all.forEach(each -> instruments.add(new Candles(each, intervalNs)));
    }

    /** The shortest candles that the chart of a period shows. */
    public static long intervalNs(long lengthNs, int instruments) {
        final int maxCandles = Math.clamp(MAX_CANDLES / instruments, 1, MAX_PER_INSTRUMENT);
        for (final long seconds : INTERVAL_SECONDS) {
            if (lengthNs / (seconds * SECOND_NS) <= maxCandles) {
                return seconds * SECOND_NS;
            }
        }
        return INTERVAL_SECONDS[INTERVAL_SECONDS.length - 1] * SECOND_NS;
    }

    /** Reads the prices between two times, inclusive. */
    static PriceHistory read(PastMarket market, long fromNs, long toNs) throws IOException {
        final PriceHistory history = new PriceHistory(market.instruments(), fromNs, toNs);
        try (Playback playback = market.play(history)) {
            while (fromNs != 0 && playback.next() && playback.timeNs() <= toNs) {
                history.nowNs = playback.timeNs();
                playback.tell();
                final CandleStep step = playback.candles();
                if (step != null && !step.isOpening() && step.closeNs() > fromNs) {
                    step.candles().stream().filter(TickCandle::movesPrice).forEach(history::add);
                }
            }
        }
        return history;
    }

    Candles of(int instrumentId) {
        return instruments.get(instrumentId);
    }

    private void add(TickCandle candle) {
        final Candles to = of(candle.instrumentId());
        final long lengthNs = candle.closeNs() - candle.openNs();
        to.intervalNs = Math.max(to.intervalNs, lengthNs);
        final long openNs = lengthNs >= intervalNs ? candle.openNs() : bucket(candle.openNs());
        to.add(openNs, candle.open(), candle.high(), candle.low(), candle.close());
    }

    private void add(int instrumentId, long price) {
        if (nowNs >= fromNs) {
            of(instrumentId).add(bucket(nowNs), price, price, price, price);
        }
    }

    private long bucket(long timeNs) {
        return Math.floorDiv(timeNs, intervalNs) * intervalNs;
    }

    @Override
    public void bestQuote(
            long receiveTimeNs,
            int instrumentId,
            long venueSequence,
            long bidTicks,
            long bidLots,
            long askTicks,
            long askLots) {
        if (bidTicks > 0 && askTicks > 0) {
            add(instrumentId, (bidTicks + askTicks) / 2);
        }
    }

    @Override
    public void trade(
            long receiveTimeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long quantityLots) {
        add(instrumentId, priceTicks);
    }

    @Override
    public void depthBegin(long receiveTimeNs, int instrumentId, long venueSequence, boolean isSnapshot) {}

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {}

    @Override
    public void depthEnd() {}

    @Override
    public void mark(
            long receiveTimeNs,
            int instrumentId,
            long markTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs) {}

    @Override
    public void feedState(int instrumentId, FeedState state) {}
}
