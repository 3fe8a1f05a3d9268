package io.lockstep.simulation.explore;

import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.OrdersOpenedDecoder;
import io.lockstep.codecs.outbox.OwnedPositionInfoDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.agrona.DirectBuffer;

/** Decodes the outputs that users and gateways receive. */
final class Responses implements OutputSink {
    /** An output that the gateway or the rules must follow. */
    sealed interface Output {}

    record Place(VenueOrder order) implements Output {}

    record Cancel(long orderId, int attempt) implements Output {}

    record OrderStatus(long orderId, boolean isOfStrategy, int sign, boolean isEnded) implements Output {}

    private static final int MAX_OUTPUTS = 100;

    final Queue<Output> outputs = new ArrayDeque<>();
    final List<OwnedPosition> positions = new ArrayList<>();
    boolean isRejected;
    long changeId;
    long firstOrderId;
    long outboxSequence;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Forgets the response to the previous input. */
    void beginInput() {
        isRejected = false;
        changeId = 0;
        firstOrderId = 0;
        positions.clear();
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        if (outputs.size() > MAX_OUTPUTS) {
            throw new IllegalStateException("the engine does not finish an input");
        }
        switch (header.wrap(buffer, offset).templateId()) {
            case InputRejectedDecoder.TEMPLATE_ID -> {
                isRejected = true;
                changeId = new InputRejectedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .changeId();
            }
            case ProposalRejectedDecoder.TEMPLATE_ID -> isRejected = true;
            case OrdersOpenedDecoder.TEMPLATE_ID ->
                firstOrderId = new OrdersOpenedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .firstOrderId();
            case OwnedPositionInfoDecoder.TEMPLATE_ID ->
                positions.add(OwnedPositions.decode(
                        new OwnedPositionInfoDecoder().wrapAndApplyHeader(buffer, offset, header)));
            case OrderChangedDecoder.TEMPLATE_ID ->
                onOrder(new OrderChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case PlaceOrderDecoder.TEMPLATE_ID ->
                onPlace(new PlaceOrderDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CancelAttemptDecoder.TEMPLATE_ID -> {
                final CancelAttemptDecoder cancel =
                        new CancelAttemptDecoder().wrapAndApplyHeader(buffer, offset, header);
                outboxSequence = cancel.sequence();
                outputs.add(new Cancel(cancel.orderId(), cancel.attempt()));
            }
            default -> {}
        }
    }

    private void onOrder(OrderChangedDecoder order) {
        final boolean isEnded = switch (order.state()) {
            case FILLED, CANCELLED, REJECTED, EXPIRED, NOT_SENT -> true;
            default -> false;
        };
        outputs.add(new OrderStatus(
                order.orderId(), order.strategyId() == ScriptedStrategies.ID, sign(order.side()), isEnded));
    }

    private void onPlace(PlaceOrderDecoder place) {
        final VenueOrder.Type type = switch (place.orderType()) {
            case MARKET -> VenueOrder.Type.MARKET;
            case LIMIT -> VenueOrder.Type.LIMIT;
            case STOP_MARKET -> VenueOrder.Type.BACKSTOP;
            default -> throw new IllegalStateException("the venue has no order type " + place.orderType());
        };
        outboxSequence = place.sequence();
        outputs.add(new Place(new VenueOrder(
                place.orderId(),
                place.attempt(),
                type,
                sign(place.side()) * place.quantityLots(),
                place.priceTicks(),
                place.flags().reduceOnly())));
    }

    private static int sign(Side side) {
        return side == Side.BUY ? 1 : -1;
    }
}
