package io.lockstep.events.decode;

import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import org.agrona.DirectBuffer;

/** The allocation-free counterpart of {@link EventDecoder}, for a backtest's measurements: no records, cursors or names. */
public final class ExecutionDecoder {
    private final ExecutionListener listener;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final AttemptChangedDecoder attempt = new AttemptChangedDecoder();
    private final FillAppliedDecoder fill = new FillAppliedDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();

    public ExecutionDecoder(ExecutionListener listener) {
        this.listener = listener;
    }

    /** Ignores outputs that are not about execution. */
    public void onOutput(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case PlaceOrderDecoder.TEMPLATE_ID -> {
                place.wrapAndApplyHeader(buffer, offset, header);
                listener.onAttemptSent(
                        place.shardId(), place.orderId(), place.attempt(), place.priceTicks(), place.quantityLots());
            }
            case AttemptChangedDecoder.TEMPLATE_ID -> {
                attempt.wrapAndApplyHeader(buffer, offset, header);
                listener.onAttemptUpdated(
                        attempt.orderId(),
                        attempt.attempt(),
                        EngineEnums.of(attempt.state()),
                        attempt.filledLots(),
                        attempt.venueCode());
            }
            case FillAppliedDecoder.TEMPLATE_ID -> {
                fill.wrapAndApplyHeader(buffer, offset, header);
                listener.onFill(
                        fill.shardId(),
                        fill.orderId(),
                        EngineEnums.of(fill.side()).sign() * fill.quantityLots(),
                        fill.priceTicks(),
                        EngineEnums.of(fill.liquidity()),
                        EngineEnums.of(fill.fillOrigin()));
            }
            case PositionChangedDecoder.TEMPLATE_ID -> {
                position.wrapAndApplyHeader(buffer, offset, header);
                listener.onPositionUpdated(
                        position.shardId(),
                        position.positionLots(),
                        position.realisedUnits(),
                        position.feesUnits(),
                        position.fundingUnits());
            }
            default -> {}
        }
    }
}
