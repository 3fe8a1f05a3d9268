package io.lockstep.backtest.data;

import io.lockstep.codecs.log.Side;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.Candle;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.MarketListener;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the first rows of files tell of an instrument: how fine its numbers are, and how often it has news. */
final class Sample implements MarketListener {
    private static final int ROWS = 1_000;

    private long price;
    private long priceStep;
    private long quantityStep;
    private long lastNs;
    private long pauseNs;
    private long firstNs = Long.MAX_VALUE;
    private long shortestNs = Long.MAX_VALUE;
    private boolean hasQuotes;
    private boolean hasDepth;
    private boolean hasCandles;
    private boolean hasVolumes;

    /**
     * Reads on until there is something of each of the file's instruments: one may begin later.
     *
     * @return by the place of an instrument among all, what is told of it
     */
    static Map<Integer, Sample> of(MarketFile file, List<SourceInstrument> all) throws IOException {
        final List<Integer> places = file.instruments().stream()
                .map(instrument -> MarketFiles.place(all, instrument))
                .toList();
        final Map<Integer, Sample> samples = new TreeMap<>();
        try (EventSource source = file.open(all, places)) {
            for (int i = 0; (i < ROWS || samples.size() < places.size()) && source.next(); i++) {
                final MarketEvent event = source.event();
                samples.computeIfAbsent(event.instrument(), _ -> new Sample()).add(event);
            }
        }
        return samples;
    }

    private void add(MarketEvent event) {
        event.tell(this);
        if (event.kind() != MarketEvent.Kind.FUNDING && event.kind() != MarketEvent.Kind.MARK) {
            final long beginNs = event.kind() == MarketEvent.Kind.CANDLE ? event.openTimeNs() : event.timeNs();
            firstNs = Math.min(firstNs, beginNs);
            shortestNs = Math.min(shortestNs, event.timeNs() - beginNs);
        }
        switch (event.kind()) {
            case CANDLE -> pauseNs = Math.max(pauseNs, event.timeNs() - event.openTimeNs());
            case FUNDING, MARK -> {} // no news of prices
            case QUOTE, TRADE, DEPTH -> {
                pauseNs = lastNs == 0 ? pauseNs : Math.max(pauseNs, event.timeNs() - lastNs);
                lastNs = event.timeNs();
            }
        }
    }

    /** Both have something of the same instrument. */
    Sample and(Sample other) {
        final Sample both = new Sample();
        both.price = price > 0 ? price : other.price;
        both.priceStep = divisor(priceStep, other.priceStep);
        both.quantityStep = divisor(quantityStep, other.quantityStep);
        both.pauseNs = Math.max(pauseNs, other.pauseNs);
        both.hasQuotes = hasQuotes || other.hasQuotes;
        both.hasDepth = hasDepth || other.hasDepth;
        both.hasCandles = hasCandles || other.hasCandles;
        both.hasVolumes = hasVolumes || other.hasVolumes;
        return both;
    }

    /** The first; 0 where there is none. */
    long price() {
        return price;
    }

    /** All prices are multiples of this; 0 where there is none. */
    long priceStep() {
        return priceStep;
    }

    /** All quantities are multiples of this; 0 where there is none. */
    long quantityStep() {
        return quantityStep;
    }

    /** The longest time without news of prices, but for candles that are missing. */
    long pauseNs() {
        return pauseNs;
    }

    /** When the prices of one file begin. */
    long firstNs() {
        return firstNs;
    }

    /** Whether one file has only candles, and bars of this length cannot be built from them. */
    boolean isUnfitFor(long barNs) {
        return hasCandles && (shortestNs > barNs || (shortestNs == pauseNs && barNs % shortestNs != 0));
    }

    boolean hasQuotes() {
        return hasQuotes;
    }

    boolean hasDepth() {
        return hasDepth;
    }

    boolean hasCandles() {
        return hasCandles;
    }

    /** Whether candles tell how much was traded. */
    boolean hasVolumes() {
        return hasVolumes;
    }

    private static long divisor(long a, long b) {
        long left = a;
        long right = b;
        while (right != 0) {
            final long rest = left % right;
            left = right;
            right = rest;
        }
        return left;
    }

    private void price(long value) {
        price = price > 0 ? price : value;
        priceStep = divisor(priceStep, value);
    }

    private void quantity(long value) {
        quantityStep = divisor(quantityStep, value);
    }

    @Override
    public void quote(long timeNs, int ofInstrument, long bid, long bidQuantity, long ask, long askQuantity) {
        hasQuotes = true;
        price(bid);
        price(ask);
        quantity(bidQuantity);
        quantity(askQuantity);
    }

    @Override
    public void trade(long timeNs, int ofInstrument, Side aggressor, long tradeId, long atPrice, long ofQuantity) {
        price(atPrice);
        quantity(ofQuantity);
    }

    @Override
    public void depthBegin(long timeNs, int ofInstrument, boolean isSnapshot) {
        hasDepth = true;
    }

    @Override
    public void depthLevel(Side side, long atPrice, long ofQuantity) {
        price(atPrice);
        quantity(ofQuantity);
    }

    @Override
    public void depthEnd() {
        // All was told by its levels.
    }

    @Override
    public void candle(int ofInstrument, Candle candle) {
        hasCandles = true;
        hasVolumes |= candle.volume() > 0;
        price(candle.open());
        price(candle.high());
        price(candle.low());
        price(candle.close());
        quantity(candle.volume());
    }

    @Override
    public void mark(
            long timeNs, int ofInstrument, long markPrice, long indexPrice, long fundingRatePpb, long nextFundingNs) {
        // An average: finer than the prices of orders.
    }

    @Override
    public void funding(long timeNs, int ofInstrument, long ratePpb) {
        // No price.
    }
}
