package io.lockstep.connect.traces;

import static io.lockstep.connect.SampleEvents.MAKER;
import static io.lockstep.connect.SampleEvents.SHARD;

import io.lockstep.connect.SampleEvents;
import io.lockstep.events.AttemptRequested;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.Decision;
import io.lockstep.events.Event;
import io.lockstep.events.EventHeader;
import io.lockstep.events.ExecutionReported;
import io.lockstep.events.OrderUpdated;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.strategy.Proposal;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the events of orders in the sequence in which the engine reports them. Times are milliseconds after {@link #START}. */
final class OrderScript {
    static final Instant START = Instant.parse("2026-01-31T12:00:00Z");

    private static final BigDecimal PRICE = new BigDecimal("60000.10");
    private static final BigDecimal ONE = BigDecimal.ONE;

    private final SampleEvents headers = new SampleEvents();
    private final List<Event> events = new ArrayList<>();
    private long orderId = 7;

    List<Event> events() {
        return events;
    }

    OrderScript order(long id) {
        orderId = id;
        return this;
    }

    OrderScript at(long millis) {
        headers.at(START.plusMillis(millis).toString());
        return this;
    }

    /** @param causeMillis when the feed received the market data; null for a manual order */
    OrderScript place(int attempt, @Nullable Integer causeMillis) {
        return sent(attempt, causeMillis, false).updated(OrderState.PENDING, false);
    }

    OrderScript sent(int attempt, @Nullable Integer causeMillis, boolean repeated) {
        final EventHeader header = headers.next();
        return add(new AttemptSent(
                header,
                orderId,
                attempt,
                SHARD,
                MAKER,
                Side.BUY,
                OrderType.LIMIT,
                TimeInForce.GTC,
                true,
                false,
                PRICE,
                ONE,
                2,
                1,
                header.time(),
                header.time().plusSeconds(1),
                time(causeMillis),
                repeated,
                null));
    }

    OrderScript updated(OrderState state, boolean ended) {
        return add(new OrderUpdated(
                headers.next(),
                orderId,
                SHARD,
                MAKER,
                Side.BUY,
                OrderType.LIMIT,
                TimeInForce.GTC,
                PRICE,
                null,
                ONE,
                state == OrderState.FILLED ? ONE : BigDecimal.ZERO,
                state,
                ended,
                null,
                1,
                false,
                null,
                null));
    }

    OrderScript cancel(int attempt) {
        return add(new AttemptRequested(headers.next(), orderId, attempt, SHARD, AttemptRequested.Action.CANCEL));
    }

    OrderScript attempt(int attempt, OrderState state, RequestState place, RequestState cancel) {
        return add(new AttemptUpdated(
                headers.next(), orderId, attempt, SHARD, state, BigDecimal.ZERO, place, cancel, 99, 0));
    }

    OrderScript report(int attempt, ExecutionKind kind, @Nullable Integer venueMillis) {
        return add(new ExecutionReported(
                headers.next(),
                orderId,
                attempt,
                SHARD,
                kind,
                Side.BUY,
                null,
                null,
                null,
                null,
                0,
                99,
                0,
                time(venueMillis),
                null));
    }

    OrderScript decision(Proposal.Kind action, @Nullable RejectReason reason) {
        return add(new Decision(headers.next(), action, orderId, SHARD, null, Side.BUY, PRICE, ONE, reason));
    }

    /** Ends the first attempt, and the order, with a fill. */
    OrderScript fill() {
        return attempt(1, OrderState.FILLED, RequestState.DONE, RequestState.NONE)
                .updated(OrderState.FILLED, true)
                .report(1, ExecutionKind.FILL, null);
    }

    private static @Nullable Instant time(@Nullable Integer millis) {
        return millis == null ? null : START.plusMillis(millis);
    }

    private OrderScript add(Event event) {
        events.add(event);
        return this;
    }
}
