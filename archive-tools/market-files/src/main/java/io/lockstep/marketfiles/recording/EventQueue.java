package io.lockstep.marketfiles.recording;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * What a frame has said: one event mostly, several where a snapshot lets the updates in that waited for it. Ticks and lots
 * become the source's units.
 */
final class EventQueue implements MarketData {
    private final int number;
    private final long priceFactor;
    private final long quantityFactor;

    /** Used over and over. */
    private final List<MarketEvent> events = new ArrayList<>();

    private int begin;
    private int end;
    private MarketEvent depth = new MarketEvent();

    EventQueue(FeedInstrument instrument, SourceInstrument terms, int number) {
        this.number = number;
        this.priceFactor = power(instrument.priceExponent() - terms.priceExponent());
        final BigDecimal lot = lotSize(instrument, terms.market());
        this.quantityFactor = lot.unscaledValue().longValueExact() * power(-lot.scale() - terms.quantityExponent());
    }

    /** In the base asset, or in contracts if they are inverse; without trailing zeros. */
    static BigDecimal lotSize(FeedInstrument instrument, Market market) {
        final BigDecimal contract = market == Market.INVERSE
                ? BigDecimal.ONE
                : BigDecimal.valueOf(instrument.terms().contractUnits(), -SourceInstrument.USUAL_EXPONENT);
        return contract.scaleByPowerOfTen(instrument.quantityExponent()).stripTrailingZeros();
    }

    private static long power(int exponent) {
        if (exponent < 0) {
            throw new IllegalArgumentException("recordings with a tick or lot size below 10^-8 are not supported");
        }
        long power = 1;
        for (int i = 0; i < exponent; i++) {
            power *= 10;
        }
        return power;
    }

    boolean isEmpty() {
        return begin == end;
    }

    /** The one that is told now; any before the first. */
    MarketEvent first() {
        return isEmpty() ? depth : events.get(begin);
    }

    void removeFirst() {
        begin += isEmpty() ? 0 : 1;
        if (isEmpty()) {
            begin = 0;
            end = 0;
        }
    }

    private MarketEvent add() {
        if (end == events.size()) {
            events.add(new MarketEvent());
        }
        return events.get(end++);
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
        add().quote(
                        receiveTimeNs,
                        number,
                        bidTicks * priceFactor,
                        bidLots * quantityFactor,
                        askTicks * priceFactor,
                        askLots * quantityFactor);
    }

    @Override
    public void trade(
            long receiveTimeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long quantityLots) {
        add().trade(receiveTimeNs, number, aggressor, tradeId, priceTicks * priceFactor, quantityLots * quantityFactor);
    }

    @Override
    public void depthBegin(long receiveTimeNs, int instrumentId, long venueSequence, boolean isSnapshot) {
        depth = add();
        depth.depthBegin(receiveTimeNs, number, isSnapshot);
    }

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {
        depth.depthLevel(side, priceTicks * priceFactor, quantityLots * quantityFactor);
    }

    @Override
    public void depthEnd() {
        depth.depthEnd();
    }

    @Override
    public void mark(
            long receiveTimeNs,
            int instrumentId,
            long markTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs) {
        add().mark(
                        receiveTimeNs,
                        number,
                        markTicks * priceFactor,
                        indexTicks * priceFactor,
                        fundingRatePpb,
                        nextFundingNs);
    }

    @Override
    public void feedState(int instrumentId, FeedState state) {
        // A recording has no connection that could be lost.
    }
}
