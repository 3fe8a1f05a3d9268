package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;

/** For a feed of which only the frames or the trading rules are used. */
public final class IgnoredMarketData implements MarketData {
    @Override
    public void bestQuote(long timeNs, int id, long sequence, long bid, long bidLots, long ask, long askLots) {}

    @Override
    public void trade(long timeNs, int id, Side aggressor, long tradeId, long priceTicks, long quantityLots) {}

    @Override
    public void depthBegin(long timeNs, int id, long sequence, boolean isSnapshot) {}

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {}

    @Override
    public void depthEnd() {}

    @Override
    public void mark(long timeNs, int id, long markTicks, long indexTicks, long ratePpb, long nextFundingNs) {}

    @Override
    public void feedState(int id, FeedState state) {}
}
