package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.market.DepthUpdate;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.MarketOrigin;
import io.lockstep.statemachine.engine.market.OrderFilters;
import io.lockstep.statemachine.engine.order.Side;

/** What feeds say: {@code sourceId} is which, {@code receiveTimeNs} when it read it, by its own clock. */
public interface MarketInputs {
    /** Best bid and ask. */
    RejectReason onBestQuote(
            int sourceId,
            long receiveTimeNs,
            int instrumentId,
            long venueSequence,
            long bidTicks,
            long bidLots,
            long askTicks,
            long askLots);

    RejectReason onDepth(int sourceId, long receiveTimeNs, DepthUpdate update);

    RejectReason onTrade(
            int sourceId,
            long receiveTimeNs,
            int instrumentId,
            Side aggressor,
            long tradeId,
            long priceTicks,
            long quantityLots);

    /**
     * What a derivative is valued at, and what funding it will pay.
     *
     * @param indexTicks 0 is not known
     * @param fundingRatePpb of the notional, 10^-9, for one funding interval: longs pay where positive
     * @param nextFundingNs 0 is not known
     */
    RejectReason onMarkPrice(
            int sourceId,
            long receiveTimeNs,
            int instrumentId,
            long markTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs);

    /**
     * What was calculated for a strategy outside; it may run or not.
     *
     * @param receiveTimeNs of the newest of what it was calculated from
     * @param calculationIndex which, in the order that the strategy declares them
     */
    RejectReason onCalculationResult(long receiveTimeNs, int strategyId, int calculationIndex, long value);

    /** Replaces the venue's order filters of an instrument. */
    RejectReason onOrderFilters(int instrumentId, OrderFilters filters);

    /** The step and the minimum are in 10^-12 of a lot. */
    RejectReason onFinerStep(int instrumentId, long step, long minimum);

    /** How well the feed knows an instrument's market; refused where it should begin anew. */
    RejectReason onFeedState(int sourceId, int instrumentId, FeedState state, MarketOrigin origin);
}
