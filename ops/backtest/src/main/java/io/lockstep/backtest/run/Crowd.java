package io.lockstep.backtest.run;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.MarketData;
import java.util.List;

/** Everybody who is told what the market does. */
public class Crowd implements MarketData {
    private MarketData[] all = {};

    public void set(List<MarketData> everybody) {
        all = everybody.toArray(MarketData[]::new);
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
        for (final MarketData each : all) {
            each.bestQuote(receiveTimeNs, instrumentId, venueSequence, bidTicks, bidLots, askTicks, askLots);
        }
    }

    @Override
    public void trade(
            long receiveTimeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long quantityLots) {
        for (final MarketData each : all) {
            each.trade(receiveTimeNs, instrumentId, aggressor, tradeId, priceTicks, quantityLots);
        }
    }

    @Override
    public void depthBegin(long receiveTimeNs, int instrumentId, long venueSequence, boolean isSnapshot) {
        for (final MarketData each : all) {
            each.depthBegin(receiveTimeNs, instrumentId, venueSequence, isSnapshot);
        }
    }

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {
        for (final MarketData each : all) {
            each.depthLevel(side, priceTicks, quantityLots);
        }
    }

    @Override
    public void depthEnd() {
        for (final MarketData each : all) {
            each.depthEnd();
        }
    }

    @Override
    public void mark(
            long receiveTimeNs,
            int instrumentId,
            long markTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs) {
        for (final MarketData each : all) {
            each.mark(receiveTimeNs, instrumentId, markTicks, indexTicks, fundingRatePpb, nextFundingNs);
        }
    }

    @Override
    public void feedState(int instrumentId, FeedState state) {
        for (final MarketData each : all) {
            each.feedState(instrumentId, state);
        }
    }
}
