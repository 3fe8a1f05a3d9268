package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.LogLine.other;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.CalculationResultDecoder;
import io.lockstep.codecs.log.DepthUpdateDecoder;
import io.lockstep.codecs.log.FeedStatusDecoder;
import io.lockstep.codecs.log.FinerStepSetDecoder;
import io.lockstep.codecs.log.MarkPriceDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.OrderFiltersSetDecoder;
import io.lockstep.codecs.log.TradeDecoder;
import org.agrona.DirectBuffer;

/** What feeds say, for people. */
final class MarketText implements InputText.Family {
    private final Names names;

    MarketText(Names names) {
        this.names = names;
    }

    @Override
    public LogLine of(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case BestQuoteDecoder.TEMPLATE_ID -> {
                final var m = new BestQuoteDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "BestQuote",
                        "quote " + names.instrument(m.instrumentId()) + " "
                                + level(m.instrumentId(), m.bidLots(), m.bidTicks()) + " "
                                + level(m.instrumentId(), m.askLots(), m.askTicks()));
            }
            case TradeDecoder.TEMPLATE_ID -> {
                final var m = new TradeDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "Trade",
                        "trade " + names.instrument(m.instrumentId()) + " " + m.aggressor() + " "
                                + level(m.instrumentId(), m.quantityLots(), m.priceTicks()));
            }
            case DepthUpdateDecoder.TEMPLATE_ID -> {
                final var m = new DepthUpdateDecoder().wrapAndApplyHeader(buffer, offset, header);
                final int bids = m.bids().count();
                m.bids().forEach(level -> {});
                yield other(
                        "DepthUpdate",
                        "depth " + names.instrument(m.instrumentId())
                                + (m.flags().snapshot() ? " snapshot, " : " ") + bids + " bids, " + asks(m) + " asks"
                                + (m.flags().more() ? ", more follows" : ""));
            }
            case OrderFiltersSetDecoder.TEMPLATE_ID ->
                filters(new OrderFiltersSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case FinerStepSetDecoder.TEMPLATE_ID ->
                finerStep(new FinerStepSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MarkPriceDecoder.TEMPLATE_ID -> {
                final var m = new MarkPriceDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "MarkPrice",
                        "mark " + names.instrument(m.instrumentId()) + " "
                                + names.instrumentPrice(m.instrumentId(), m.markTicks()) + " funding "
                                + Decimals.text(m.fundingRatePpb(), -9));
            }
            case CalculationResultDecoder.TEMPLATE_ID -> {
                final var m = new CalculationResultDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "CalculationResult",
                        names.strategy(m.strategyId()) + " " + names.calculation(m.strategyId(), m.calculationIndex())
                                + " is " + m.value());
            }
            case FeedStatusDecoder.TEMPLATE_ID -> {
                final var m = new FeedStatusDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("FeedStatus", "feed of " + names.instrument(m.instrumentId()) + " " + m.state());
            }
            default -> LogLine.unknownInput(header.templateId());
        };
    }

    private LogLine finerStep(FinerStepSetDecoder m) {
        return other(
                "FinerStepSet",
                "finer step " + names.instrument(m.instrumentId()) + " "
                        + LotFractions.lots(0, m.step()).toPlainString() + " lots, minimum "
                        + LotFractions.lots(0, m.minimum()).toPlainString());
    }

    private LogLine filters(OrderFiltersSetDecoder m) {
        final int id = m.instrumentId();
        return other(
                "OrderFiltersSet",
                "filters of " + names.instrument(id) + " (0 is no bound): price "
                        + names.instrumentPrice(id, m.minPriceTicks())
                        + " to " + names.instrumentPrice(id, m.maxPriceTicks()) + ", market order "
                        + names.instrumentQuantity(id, m.marketMinLots()) + " to "
                        + names.instrumentQuantity(id, m.marketMaxLots()));
    }

    private static int asks(DepthUpdateDecoder message) {
        message.sbeRewind();
        message.bids().forEach(level -> {});
        return message.asks().count();
    }

    private String level(int instrumentId, long lots, long ticks) {
        return names.instrumentQuantity(instrumentId, lots) + "@" + names.instrumentPrice(instrumentId, ticks);
    }
}
