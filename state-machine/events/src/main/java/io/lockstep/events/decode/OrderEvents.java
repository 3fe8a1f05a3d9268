package io.lockstep.events.decode;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.codecs.outbox.ResolveOrderDecoder;
import io.lockstep.events.AttemptRequested;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.EventKind;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.OrderUpdated;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.wire.LotFractions;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/** Decodes the outputs about orders and their attempts. */
final class OrderEvents {
    private final Directory directory;
    private final EngineState state;
    private final EventOutput out;
    private final OrderChangedDecoder order = new OrderChangedDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final CancelAttemptDecoder cancel = new CancelAttemptDecoder();
    private final ResolveOrderDecoder resolve = new ResolveOrderDecoder();
    private final AttemptChangedDecoder attempt = new AttemptChangedDecoder();
    private final ProposalRejectedDecoder rejection = new ProposalRejectedDecoder();

    /** By account: the highest outbox sequence number so far, which reveals repeated requests. */
    private final Long2LongHashMap lastSequences = new Long2LongHashMap(0);

    OrderEvents(Directory directory, EventOutput out) {
        this.directory = directory;
        this.out = out;
        state = directory.state();
    }

    /** To be called between two entries, before the first one whose outputs are decoded. */
    void start() {
        for (int id = 0; id < state.accounts().end(); id++) {
            final Account account = state.accounts().find(id);
            if (account != null && account.lastSequence() > 0) {
                lastSequences.put(id, account.lastSequence());
            }
        }
    }

    void onOrder(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        if (!out.wants(EventKind.ORDER_UPDATED)) {
            return;
        }
        order.wrapAndApplyHeader(buffer, offset, header);
        final Instrument instrument = directory.instrumentOf(order.shardId());
        final SyntheticOrder known = state.orders().find(order.orderId());
        // Only a cell that keeps no ended orders can have forgotten it already.
        final OrderTerms terms = known == null ? new OrderTerms() : known.terms();
        out.emit(new OrderUpdated(
                out.header(index),
                order.orderId(),
                directory.shard(order.shardId()),
                directory.optionalStrategy(order.strategyId()),
                EngineEnums.of(order.side()),
                terms.type(),
                terms.timeInForce(),
                EngineUnits.optionalPrice(instrument, order.priceTicks()),
                EngineUnits.optionalPrice(instrument, terms.triggerTicks()),
                EngineUnits.quantity(instrument, order.quantityLots()),
                EngineUnits.quantity(instrument, order.filledLots()),
                EngineEnums.of(order.state()),
                known == null || known.isEnded(),
                EngineEnums.unlessNone(EngineEnums.of(order.reason())),
                order.attempt(),
                terms.isReduceOnly(),
                known == null || known.parentId() == SyntheticOrder.NONE ? null : known.parentId(),
                known == null || known.partnerId() == SyntheticOrder.NONE ? null : known.partnerId()));
    }

    void onPlace(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        if (!out.wants(EventKind.ATTEMPT_SENT)) {
            return;
        }
        place.wrapAndApplyHeader(buffer, offset, header);
        final boolean isRepeated = place.sequence() <= lastSequences.get(place.accountId());
        if (!isRepeated) {
            lastSequences.put(place.accountId(), place.sequence());
        }
        final Instrument instrument = directory.instrumentOf(place.shardId());
        final int ownerId = OwnerTags.ofOutput(place);
        out.emit(new AttemptSent(
                out.header(index),
                place.orderId(),
                place.attempt(),
                directory.shard(place.shardId()),
                directory.strategyOfOrder(place.orderId()),
                EngineEnums.of(place.side()),
                EngineEnums.of(place.orderType()),
                EngineEnums.of(place.timeInForce()),
                place.flags().postOnly() && place.attempt() != ClientOrderId.STOP_ATTEMPT,
                place.flags().reduceOnly(),
                EngineUnits.optionalPrice(instrument, place.priceTicks()),
                EngineUnits.quantity(instrument, place.quantityLots(), LotFractions.of(place)),
                state.accounts().get(place.accountId()).holderGatewayId(),
                place.epoch(),
                EpochNanos.toInstant(place.committedTimeNs()),
                EpochNanos.toInstant(place.deadlineNs()),
                place.causeTimeNs() == 0 ? null : EpochNanos.toInstant(place.causeTimeNs()),
                isRepeated,
                ownerId == ClientOrderId.NO_OWNER ? null : ownerId));
    }

    void onCancel(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        if (out.wants(EventKind.ATTEMPT_REQUESTED)) {
            cancel.wrapAndApplyHeader(buffer, offset, header);
            out.emit(new AttemptRequested(
                    out.header(index),
                    cancel.orderId(),
                    cancel.attempt(),
                    directory.shard(cancel.shardId()),
                    AttemptRequested.Action.CANCEL));
        }
    }

    void onResolve(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        if (out.wants(EventKind.ATTEMPT_REQUESTED)) {
            resolve.wrapAndApplyHeader(buffer, offset, header);
            out.emit(new AttemptRequested(
                    out.header(index),
                    resolve.orderId(),
                    resolve.attempt(),
                    directory.shard(resolve.shardId()),
                    AttemptRequested.Action.RESOLVE));
        }
    }

    void onAttempt(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        if (!out.wants(EventKind.ATTEMPT_UPDATED)) {
            return;
        }
        attempt.wrapAndApplyHeader(buffer, offset, header);
        out.emit(new AttemptUpdated(
                out.header(index),
                attempt.orderId(),
                attempt.attempt(),
                directory.shard(attempt.shardId()),
                EngineEnums.of(attempt.state()),
                EngineUnits.quantity(directory.instrumentOf(attempt.shardId()), attempt.filledLots()),
                EngineEnums.of(attempt.placeRequest()),
                EngineEnums.of(attempt.cancelRequest()),
                attempt.venueOrderId(),
                attempt.venueCode()));
    }

    void onRejection(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        if (!out.wants(EventKind.ORDER_REJECTED)) {
            return;
        }
        rejection.wrapAndApplyHeader(buffer, offset, header);
        final Instrument instrument = directory.instrumentOf(rejection.shardId());
        out.emit(new OrderRejected(
                out.header(index),
                rejection.orderId(),
                directory.shard(rejection.shardId()),
                directory.optionalStrategy(rejection.strategyId()),
                EngineEnums.of(rejection.side()),
                EngineUnits.optionalPrice(instrument, rejection.priceTicks()),
                EngineUnits.quantity(instrument, rejection.quantityLots()),
                EngineEnums.of(rejection.reason())));
    }
}
