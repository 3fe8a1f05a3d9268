package io.lockstep.connect.traces;

import io.lockstep.events.AttemptRequested;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.Decision;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.ExecutionReported;
import io.lockstep.events.OrderUpdated;
import io.lockstep.events.ShardRef;
import io.lockstep.events.StrategyRef;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of sampled orders into spans. It uses only times from the log, so a replay yields the same spans. It keeps only
 * the open spans, whose number the engine's capacity for open orders bounds.
 */
final class OrderTracer {
    static final Set<EventKind> KINDS = Set.of(
            EventKind.ORDER_UPDATED,
            EventKind.ATTEMPT_SENT,
            EventKind.ATTEMPT_REQUESTED,
            EventKind.ATTEMPT_UPDATED,
            EventKind.EXECUTION_REPORTED,
            EventKind.DECISION);

    private final double sampleRate;

    /** By key: {@code ORDER}, {@code ORDER/ATTEMPT} or {@code ORDER/ATTEMPT/NAME}. */
    private final NavigableMap<String, OpenSpan> open;

    private final List<Span> ended = new ArrayList<>();

    /** @param restored an earlier result of {@link #openSpans} */
    OrderTracer(double sampleRate, Map<String, OpenSpan> restored) {
        this.sampleRate = sampleRate;
        open = new TreeMap<>(restored);
    }

    /** Returns the spans that these events end. */
    List<Span> apply(List<Event> events) {
        ended.clear();
        for (final Event event : events) {
            switch (event) {
                case OrderUpdated order when isTraced(event, order.orderId()) -> onOrder(order);
                case AttemptSent sent when !sent.repeated() && isTraced(event, sent.orderId()) -> onSent(sent);
                case AttemptRequested request
                when request.action() == AttemptRequested.Action.CANCEL ->
                    beginStep(event, key(request.orderId(), request.attempt()), "cancel");
                case AttemptUpdated attempt -> onAttempt(attempt);
                case ExecutionReported report when isTraced(event, report.orderId()) -> onReport(report);
                case Decision decision when isTraced(event, decision.orderId()) -> onDecision(decision);
                default -> {}
            }
        }
        return List.copyOf(ended);
    }

    Map<String, OpenSpan> openSpans() {
        return Map.copyOf(open);
    }

    /** A trace that has begun is completed, even if the rate was lowered since. Order 0 stands for orders of others. */
    private boolean isTraced(Event event, long orderId) {
        return orderId != 0
                && (open.containsKey(key(orderId))
                        || TraceIds.isSampled(event.header().cell(), orderId, sampleRate));
    }

    private void onOrder(OrderUpdated order) {
        final String key = key(order.orderId());
        if (!order.ended()) {
            open.computeIfAbsent(key, _ -> OpenSpan.of(order, order.orderId(), "order", key));
            return;
        }
        open.computeIfPresent(
                key,
                (_, span) -> describe(span, order.shard(), order.strategy())
                        .with("side", order.side())
                        .with("type", order.type())
                        .with("price", order.price())
                        .with("quantity", order.quantity())
                        .with("filled", order.filled())
                        .with("reason", order.reason()));
        end(key, order, order.state(), isFailure(order.state()));
    }

    /** The engine reports an order's first attempt before the order itself. */
    private void onSent(AttemptSent sent) {
        final long orderId = sent.orderId();
        final String key = key(orderId, sent.attempt());
        open.computeIfAbsent(
                key(orderId), path -> OpenSpan.of(sent, orderId, "order", path).since(sent.causeTime()));
        open.put(
                key,
                describe(OpenSpan.of(sent, orderId, "attempt", key), sent.shard(), sent.strategy())
                        .since(sent.causeTime())
                        .with("attempt", sent.attempt())
                        .with("side", sent.side())
                        .with("type", sent.type())
                        .with("price", sent.price())
                        .with("quantity", sent.quantity())
                        .with("gateway", sent.gatewayId()));
        if (sent.causeTime() != null) {
            ended.add(OpenSpan.of(sent, orderId, "market data", key + "/market-data")
                    .since(sent.causeTime())
                    .end(sent.time()));
        }
        beginStep(sent, key, "place");
    }

    /** A step can recur within an attempt, so its id also depends on the event. A repeated request continues the open step. */
    private void beginStep(Event event, String attemptKey, String name) {
        final OpenSpan attempt = open.get(attemptKey);
        if (attempt != null) {
            open.computeIfAbsent(
                    attemptKey + "/" + name,
                    key -> OpenSpan.of(event, attempt.orderId(), name, key + "@" + event.cursor()));
        }
    }

    private void onAttempt(AttemptUpdated attempt) {
        final String key = key(attempt.orderId(), attempt.attempt());
        if (attempt.state() == OrderState.IN_DOUBT) {
            beginStep(attempt, key, "in doubt");
        } else {
            end(key + "/in doubt", attempt, attempt.state(), true);
        }
        endRequest(key + "/place", attempt, attempt.placeRequest());
        endRequest(key + "/cancel", attempt, attempt.cancelRequest());
        if (attempt.state().isFinal()) {
            open.computeIfPresent(
                    key,
                    (_, span) -> span.with("filled", attempt.filled())
                            .with("venue_order_id", unlessZero(attempt.venueOrderId()))
                            .with("venue_code", unlessZero(attempt.venueCode())));
            end(key, attempt, attempt.state(), isFailure(attempt.state()));
        }
    }

    private void endRequest(String key, Event event, RequestState state) {
        if (state == RequestState.DONE || state == RequestState.REFUSED || state == RequestState.NOT_SENT) {
            end(key, event, state, state != RequestState.DONE);
        }
    }

    /** Needs no open span, because a report can arrive after its order has ended. */
    private void onReport(ExecutionReported report) {
        final String path = key(report.orderId(), report.attempt()) + "/report@" + report.cursor();
        ended.add(OpenSpan.of(report, report.orderId(), "report " + report.kind(), path)
                .since(report.venueTime())
                .with("price", report.price())
                .with("quantity", report.quantity())
                .with("trade_id", unlessZero(report.tradeId()))
                .with("venue_code", unlessZero(report.venueCode()))
                .with("ignored_because", report.ignoredBecause())
                .end(report.time()));
    }

    /** A rejected order is a trace of one span. A rejected amendment or cancel is a span in its order's trace. */
    private void onDecision(Decision decision) {
        final RejectReason reason = decision.reason();
        final String key = key(decision.orderId());
        final boolean isOpen = open.containsKey(key);
        if (reason != null && (isOpen || decision.action() == Proposal.Kind.SUBMIT)) {
            final OpenSpan span = isOpen
                    ? OpenSpan.of(
                            decision,
                            decision.orderId(),
                            "rejected " + decision.action(),
                            key + "/rejected@" + decision.cursor())
                    : OpenSpan.of(decision, decision.orderId(), "order", key);
            ended.add(describe(span, decision.shard(), decision.strategy())
                    .with("side", decision.side())
                    .with("price", decision.price())
                    .with("quantity", decision.quantity())
                    .end(decision.time(), reason, true));
        }
    }

    /** Ends a span if it is open, and with it any children that are still open. */
    private void end(String key, Event event, Enum<?> outcome, boolean isError) {
        final OpenSpan span = open.remove(key);
        if (span != null) {
            final Map<String, OpenSpan> children = open.subMap(key + "/", key + "/" + Character.MAX_VALUE);
            children.values().forEach(child -> ended.add(child.end(event.time())));
            children.clear();
            ended.add(span.end(event.time(), outcome, isError));
        }
    }

    private static OpenSpan describe(OpenSpan span, ShardRef shard, @Nullable StrategyRef strategy) {
        return span.with("shard", shard.name()).with("strategy", strategy == null ? null : strategy.name());
    }

    private static boolean isFailure(OrderState state) {
        return state == OrderState.REJECTED || state == OrderState.NOT_SENT;
    }

    private static @Nullable Long unlessZero(long value) {
        return value == 0 ? null : value;
    }

    private static String key(long orderId) {
        return Long.toString(orderId);
    }

    private static String key(long orderId, int attempt) {
        return orderId + "/" + attempt;
    }
}
