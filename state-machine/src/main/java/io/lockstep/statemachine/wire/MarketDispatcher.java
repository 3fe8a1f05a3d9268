package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.CalculationResultDecoder;
import io.lockstep.codecs.log.DepthUpdateDecoder;
import io.lockstep.codecs.log.FeedStatusDecoder;
import io.lockstep.codecs.log.FinerStepSetDecoder;
import io.lockstep.codecs.log.MarkPriceDecoder;
import io.lockstep.codecs.log.OrderFiltersSetDecoder;
import io.lockstep.codecs.log.TradeDecoder;
import io.lockstep.statemachine.engine.MarketInputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.MarketOrigin;
import io.lockstep.statemachine.engine.market.OrderFilters;
import io.lockstep.statemachine.engine.order.Side;
import org.agrona.DirectBuffer;

/** Messages that feeds write. */
final class MarketDispatcher {
    private static final Side[] SIDES = Side.values();
    private static final FeedState[] FEED_STATES = FeedState.values();
    private static final MarketOrigin[] ORIGINS = MarketOrigin.values();

    private final MarketInputs inputs;
    private final BestQuoteDecoder bestQuote = new BestQuoteDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final MarkPriceDecoder markPrice = new MarkPriceDecoder();
    private final CalculationResultDecoder calculation = new CalculationResultDecoder();
    private final FeedStatusDecoder feedStatus = new FeedStatusDecoder();
    private final OrderFiltersSetDecoder filtersSet = new OrderFiltersSetDecoder();
    private final FinerStepSetDecoder finerStep = new FinerStepSetDecoder();
    private final OrderFilters filters = new OrderFilters();
    private final DepthView depth = new DepthView();

    MarketDispatcher(MarketInputs inputs) {
        this.inputs = inputs;
    }

    RejectReason dispatch(
            int sourceId, int templateId, DirectBuffer buffer, int body, int length, int blockLength, int version) {
        return switch (templateId) {
            case BestQuoteDecoder.TEMPLATE_ID ->
                blockLength < BestQuoteDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onBestQuote(sourceId, bestQuote.wrap(buffer, body, blockLength, version));
            case TradeDecoder.TEMPLATE_ID ->
                blockLength < TradeDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onTrade(sourceId, trade.wrap(buffer, body, blockLength, version));
            case DepthUpdateDecoder.TEMPLATE_ID ->
                depth.wrap(buffer, body, length, blockLength, version)
                        ? inputs.onDepth(sourceId, depth.receiveTimeNs(), depth)
                        : RejectReason.MALFORMED;
            case OrderFiltersSetDecoder.TEMPLATE_ID ->
                blockLength < OrderFiltersSetDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onOrderFilters(filtersSet.wrap(buffer, body, blockLength, version));
            case FinerStepSetDecoder.TEMPLATE_ID ->
                blockLength < FinerStepSetDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onFinerStep(finerStep.wrap(buffer, body, blockLength, version));
            case MarkPriceDecoder.TEMPLATE_ID ->
                blockLength < MarkPriceDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onMarkPrice(sourceId, markPrice.wrap(buffer, body, blockLength, version));
            case CalculationResultDecoder.TEMPLATE_ID ->
                blockLength < CalculationResultDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onCalculation(calculation.wrap(buffer, body, blockLength, version));
            case FeedStatusDecoder.TEMPLATE_ID ->
                blockLength < FeedStatusDecoder.marketOriginEncodingOffset()
                        ? RejectReason.MALFORMED
                        : onFeedStatus(sourceId, feedStatus.wrap(buffer, body, blockLength, version), blockLength);
            default -> RejectReason.MALFORMED;
        };
    }

    private RejectReason onBestQuote(int sourceId, BestQuoteDecoder quote) {
        return inputs.onBestQuote(
                sourceId,
                quote.receiveTimeNs(),
                quote.instrumentId(),
                quote.venueSequence(),
                quote.bidTicks(),
                quote.bidLots(),
                quote.askTicks(),
                quote.askLots());
    }

    private RejectReason onTrade(int sourceId, TradeDecoder message) {
        final Side aggressor = WireEnums.of(SIDES, message.aggressorRaw());
        return aggressor == null
                ? RejectReason.INVALID_VALUE
                : inputs.onTrade(
                        sourceId,
                        message.receiveTimeNs(),
                        message.instrumentId(),
                        aggressor,
                        message.tradeId(),
                        message.priceTicks(),
                        message.quantityLots());
    }

    private RejectReason onMarkPrice(int sourceId, MarkPriceDecoder mark) {
        return inputs.onMarkPrice(
                sourceId,
                mark.receiveTimeNs(),
                mark.instrumentId(),
                mark.markTicks(),
                mark.indexTicks(),
                mark.fundingRatePpb(),
                mark.nextFundingNs());
    }

    private RejectReason onOrderFilters(OrderFiltersSetDecoder message) {
        return inputs.onOrderFilters(
                message.instrumentId(),
                filters.prices(message.minPriceTicks(), message.maxPriceTicks())
                        .marketLots(message.marketMinLots(), message.marketMaxLots(), message.marketStepLots())
                        .marketNotional(message.marketHasMinNotional() != 0, message.marketHasMaxNotional() != 0));
    }

    private RejectReason onFinerStep(FinerStepSetDecoder message) {
        return inputs.onFinerStep(message.instrumentId(), message.step(), message.minimum());
    }

    private RejectReason onCalculation(CalculationResultDecoder result) {
        return inputs.onCalculationResult(
                result.receiveTimeNs(), result.strategyId(), result.calculationIndex(), result.value());
    }

    private RejectReason onFeedStatus(int sourceId, FeedStatusDecoder status, int blockLength) {
        final MarketOrigin origin = blockLength < FeedStatusDecoder.BLOCK_LENGTH
                ? MarketOrigin.UNKNOWN
                : WireEnums.orFirst(ORIGINS, status.marketOriginRaw());
        final FeedState state = WireEnums.of(FEED_STATES, status.stateRaw());
        return state == null
                ? RejectReason.INVALID_VALUE
                : inputs.onFeedState(sourceId, status.instrumentId(), state, origin);
    }
}
