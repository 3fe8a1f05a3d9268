package io.lockstep.backtest.data;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An instrument on its way from a table to a cell: says in ticks and lots what the table says, and guesses what it has not. */
final class TableInstrument {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final FeedInstrument instrument;
    private final int number;
    private final MarketData to;
    private final long priceFactor;
    private final long priceDivisor;
    private final long quantityFactor;
    private final long quantityDivisor;
    private final boolean hasQuotes;
    private final boolean hasDepth;
    private final TableCandles candles;
    private final DepthTop top = new DepthTop();
    private long sequence;
    private boolean isSynced;
    private boolean hasBook;
    private long updatedNs;
    private boolean hasMarks;
    private long nextFundingNs;
    private long fundedNs;
    private long paidRatePpb;
    private long fundingGapNs;
    private long fundingIntervalNs;
    private long lastTicks;

    /** What a position is worth, where there is no mark: the latest price of any kind. */
    private long worthTicks;

    private long minute;
    private long lotsNow;
    private long lotsBefore;

    /** @param sample says what must be guessed: without quotes they follow from the book, or from trades */
    TableInstrument(
            SourceInstrument source, FeedInstrument instrument, Sample sample, List<MarketFile> marks, MarketData to) {
        this.instrument = instrument;
        this.to = to;
        number = instrument.instrumentId();
        fundingIntervalNs = instrument.terms().fundingIntervalNs();
        hasQuotes = sample.hasQuotes();
        hasDepth = sample.hasDepth();
        candles = new TableCandles(this, sample.hasVolumes(), new MarkCandles(marks, instrument));
        priceFactor = power(source.priceExponent() - instrument.priceExponent());
        priceDivisor = power(instrument.priceExponent() - source.priceExponent());
        quantityFactor = power(source.quantityExponent() - instrument.quantityExponent());
        quantityDivisor = power(instrument.quantityExponent() - source.quantityExponent());
    }

    int number() {
        return number;
    }

    private static long power(int exponent) {
        long power = 1;
        for (int i = 0; i < exponent; i++) {
            power *= 10;
        }
        return power;
    }

    // A division takes longer than all other work on a price, and most files need none.

    private long below(long price) {
        return priceDivisor == 1 ? price * priceFactor : price * priceFactor / priceDivisor;
    }

    private long above(long price) {
        return priceDivisor == 1 ? price * priceFactor : Math.ceilDiv(price * priceFactor, priceDivisor);
    }

    long nearest(long price) {
        return priceDivisor == 1 ? price * priceFactor : (price * priceFactor + priceDivisor / 2) / priceDivisor;
    }

    /** At least one, where there is any. */
    long lots(long quantity) {
        return quantity > 0 ? Math.max(1, quantity * quantityFactor / quantityDivisor) : 0;
    }

    /** The first word of it. */
    private void begin() {
        sequence++;
        if (!isSynced) {
            isSynced = true;
            to.feedState(number(), FeedState.SYNCED);
        }
    }

    /** A file without quantities is taken for one with enough. */
    void quote(long timeNs, long bid, long bidQuantity, long ask, long askQuantity) {
        begin();
        candles.onQuote(timeNs);
        worthTicks = bid > 0 && ask > 0 ? (below(bid) + above(ask)) / 2 : worthTicks;
        final boolean hasQuantities = bidQuantity > 0 || askQuantity > 0;
        final long most = instrument.maxQuantityLots();
        to.bestQuote(
                timeNs,
                number(),
                sequence,
                below(bid),
                hasQuantities ? lots(bidQuantity) : most,
                above(ask),
                hasQuantities ? lots(askQuantity) : most);
    }

    /** @param aggressor may be unknown: then a price that is not lower was bought at */
    void trade(long timeNs, Side aggressor, long tradeId, long price, long quantity) {
        begin();
        final long ticks = nearest(price);
        final Side taker = aggressor != Side.NULL_VAL ? aggressor : ticks >= lastTicks ? Side.BUY : Side.SELL;
        final long lots = quantity > 0 ? lots(quantity) : instrument.maxQuantityLots();
        to.trade(timeNs, number(), taker, tradeId, ticks, lots);
        lastTicks = ticks;
        worthTicks = ticks;
        candles.onTrade(timeNs, ticks);
        if (!hasQuotes && !hasDepth) {
            guessQuote(timeNs, taker, ticks, ofMinute(timeNs, lots));
        }
    }

    /** How much is traded in a minute, now or in the one before: nobody knows more of how much there is to take. */
    private long ofMinute(long timeNs, long lots) {
        final long now = timeNs / MINUTE_NS;
        if (now != minute) {
            lotsBefore = now == minute + 1 ? lotsNow : 0;
            lotsNow = 0;
            minute = now;
        }
        lotsNow = Math.min(instrument.maxQuantityLots(), lotsNow + lots);
        return Math.max(lotsNow, lotsBefore);
    }

    private void guessQuote(long timeNs, Side taker, long ticks, long lots) {
        final long step = instrument.priceStepTicks();
        final long bidTicks = taker == Side.SELL ? ticks : ticks - step;
        to.bestQuote(timeNs, number(), sequence, bidTicks, lots, bidTicks + step, lots);
    }

    TableCandles candles() {
        return candles;
    }

    long maxLots() {
        return instrument.maxQuantityLots();
    }

    /** The update number of a candle. */
    long nextSequence() {
        return ++sequence;
    }

    void onCandleClose(long ticks) {
        isSynced = true; // the cell marks the book as synchronised when the first candle opens
        lastTicks = ticks;
        worthTicks = ticks;
    }

    /** The first update of a book that nobody saw whole is taken for all of it. */
    void depthBegin(long timeNs, boolean isSnapshot) {
        begin();
        to.depthBegin(timeNs, number(), sequence, isSnapshot || !hasBook);
        candles.onQuote(timeNs);
        hasBook = true;
        updatedNs = timeNs;
        if (isSnapshot) {
            top.clear();
        }
    }

    void depthLevel(Side side, long price, long quantity) {
        final long ticks = side == Side.BUY ? below(price) : above(price);
        final long lots = lots(quantity);
        to.depthLevel(side, ticks, lots);
        if (!hasQuotes) {
            top.level(side, ticks, lots);
        }
    }

    void depthEnd() {
        to.depthEnd();
        if (!hasQuotes && top.isKnown()) {
            final var bid = top.bid();
            final var ask = top.ask();
            worthTicks = bid.getKey();
            to.bestQuote(updatedNs, number(), sequence, bid.getKey(), bid.getValue(), ask.getKey(), ask.getValue());
        }
    }

    void mark(long timeNs, long markPrice, long indexPrice, long fundingRatePpb, long newNextFundingNs) {
        begin();
        hasMarks |= newNextFundingNs > 0;
        if (hasMarks) {
            to.mark(timeNs, number(), below(markPrice), below(indexPrice), fundingRatePpb, newNextFundingNs);
        } else { // its rate is unknown, so the strategy keeps seeing the last payment
            to.mark(timeNs, number(), below(markPrice), below(indexPrice), paidRatePpb, nextFundingNs);
        }
    }

    /** Funding is paid when a mark announces a later one: here nobody knew the rate before it was due. */
    void funding(long timeNs, long ratePpb) {
        final boolean isRepeated = timeNs == fundedNs;
        if (!isRepeated) {
            followInterval(timeNs);
        }
        if (hasMarks || worthTicks == 0 || isRepeated) {
            return;
        }
        begin();
        to.mark(
                timeNs,
                number(),
                worthTicks,
                0,
                ratePpb,
                nextFundingNs == 0 ? timeNs : Math.min(timeNs, nextFundingNs));
        nextFundingNs = timeNs + fundingIntervalNs;
        paidRatePpb = ratePpb;
        to.mark(timeNs, number(), worthTicks, 0, ratePpb, nextFundingNs);
    }

    /** A shorter interval applies at once. A longer one must occur twice, because a single long gap may be a missing row. */
    private void followInterval(long timeNs) {
        final long gapNs = (timeNs - fundedNs + HOUR_NS / 2) / HOUR_NS * HOUR_NS;
        if (gapNs > 0
                && FeedTerms.EIGHT_HOURS_NS % gapNs == 0
                && (gapNs < fundingIntervalNs || gapNs == fundingGapNs)) {
            fundingIntervalNs = gapNs;
        }
        fundingGapNs = gapNs;
        fundedNs = timeNs;
    }
}
