package io.lockstep.archivetools.why;

import io.lockstep.events.Anomaly;
import io.lockstep.events.AttemptRequested;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.InputResult;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.OrderUpdated;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.Posting;
import io.lockstep.events.StrategyRef;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds events to the stories of the orders that a {@link Collector} follows. */
final class StoryEvents implements EventListener {
    private final Collector collector;
    private @Nullable EventContext context;

    /** A fill's postings precede it, and its position follows it. */
    private String postings = "";

    private @Nullable StoryBuilder filled;

    StoryEvents(Collector collector) {
        this.collector = collector;
    }

    @Override
    public Set<EventKind> kinds() {
        return EnumSet.of(
                EventKind.ORDER_UPDATED,
                EventKind.ORDER_REJECTED,
                EventKind.ATTEMPT_SENT,
                EventKind.ATTEMPT_REQUESTED,
                EventKind.ATTEMPT_UPDATED,
                EventKind.POSTING,
                EventKind.FILL,
                EventKind.POSITION_UPDATED,
                EventKind.ANOMALY,
                EventKind.INPUT_RESULT);
    }

    @Override
    public void onStart(EventContext started) {
        context = started;
    }

    private EventContext context() {
        return Objects.requireNonNull(context);
    }

    @Override
    public void onEvent(Event event) {
        switch (event) {
            case OrderUpdated order -> onOrder(order);
            case OrderRejected rejected -> onRejected(rejected);
            case AttemptSent sent -> onSent(sent);
            case AttemptRequested request -> addStep(request.orderId(), request.attempt());
            case AttemptUpdated attempt -> onAttempt(attempt);
            case Posting _ ->
                postings = collector.touched().isEmpty() ? "" : context().outputText();
            case Fill fill -> onFill(fill);
            case PositionUpdated _ -> onPosition();
            case Anomaly anomaly -> addStep(anomaly.orderId(), 0);
            case InputResult result
            when result.reason() != null ->
                collector
                        .touched()
                        .forEach(story -> collector.step(story, 0, context().outputText()));
            default -> {}
        }
    }

    /** Returns null if the order is not followed. */
    private @Nullable StoryBuilder addStep(long orderId, int attempt) {
        collector.concerns(orderId);
        return addStep(collector.find(orderId), attempt);
    }

    private @Nullable StoryBuilder addStep(@Nullable StoryBuilder story, int attempt) {
        if (story != null) {
            collector.touch(story);
            collector.step(story, attempt, context().outputText());
        }
        return story;
    }

    private void onOrder(OrderUpdated order) {
        final StoryBuilder story = addStep(order.orderId(), order.attempt());
        if (story == null) {
            return;
        }
        final String terms = terms(order.shard().id(), order.quantity(), order.price());
        if (story.causePosition < 0) {
            collector.begin(story, order.shard().id(), strategyId(order.strategy()));
            story.terms =
                    order.side() + " " + terms + " " + story.shard + " " + order.type() + " " + order.timeInForce();
        }
        story.onTerms(terms, order.strategy() == null);
        story.state = order.state().name();
        story.filled = order.filled().toPlainString();
        story.reason = explain(order.reason());
        story.endedNs = order.ended() ? order.timeNs() : 0;
    }

    /** The rejected proposal is either a new order or a change of an existing one. */
    private void onRejected(OrderRejected rejected) {
        final StoryBuilder story = addStep(collector.find(rejected.orderId()), 0);
        if (story != null
                && story.causePosition < 0
                && context().state().orders().find(rejected.orderId()) == null) {
            collector.begin(story, rejected.shard().id(), strategyId(rejected.strategy()));
            story.terms = rejected.side() + " " + terms(rejected.shard().id(), rejected.quantity(), rejected.price())
                    + " " + story.shard;
            story.state = "REFUSED";
            story.reason = explain(rejected.reason());
            story.endedNs = rejected.timeNs();
        }
    }

    private void onSent(AttemptSent sent) {
        final StoryBuilder story = addStep(sent.orderId(), sent.attempt());
        if (story != null && !story.attempts.containsKey(sent.attempt())) {
            final AttemptBuilder attempt = story.attempt(sent.attempt());
            attempt.account = sent.shard().account();
            attempt.gateway = sent.gatewayId();
            attempt.epoch = sent.epoch();
            attempt.committed(EpochNanos.of(sent.causeTime()), EpochNanos.of(sent.committedTime()));
            attempt.side = sent.side().name();
            attempt.quantity = sent.quantity().toPlainString();
            attempt.price = sent.price() == null
                    ? context().names().price(sent.shard().id(), 0)
                    : sent.price().toPlainString();
            attempt.type = sent.type() + " " + sent.timeInForce() + (sent.postOnly() ? " POST_ONLY" : "")
                    + (sent.reduceOnly() ? " REDUCE_ONLY" : "");
        }
    }

    private void onAttempt(AttemptUpdated update) {
        final StoryBuilder story = addStep(update.orderId(), update.attempt());
        if (story != null) {
            final AttemptBuilder attempt = story.attempt(update.attempt());
            attempt.state = update.state().name();
            attempt.venueOrderId = update.venueOrderId();
            attempt.venueCode = update.venueCode();
        }
    }

    private void onFill(Fill fill) {
        filled = addStep(fill.orderId(), fill.attempt());
        if (filled != null) {
            filled.fills.add(new Story.Fill(
                    fill.tradeId(),
                    fill.attempt(),
                    fill.position(),
                    fill.timeNs(),
                    fill.quantity().toPlainString(),
                    fill.price().toPlainString(),
                    fill.liquidity().name(),
                    fill.fee().toPlainString() + " " + fill.feeAsset(),
                    postings,
                    ""));
        }
        postings = "";
    }

    private void onPosition() {
        if (filled != null) {
            final Story.Fill last = filled.fills.removeLast();
            filled.fills.add(new Story.Fill(
                    last.tradeId(),
                    last.attempt(),
                    last.logPosition(),
                    last.timeNs(),
                    last.quantity(),
                    last.price(),
                    last.liquidity(),
                    last.fee(),
                    last.postings(),
                    context().outputText()));
        }
        filled = null;
    }

    private static int strategyId(@Nullable StrategyRef strategy) {
        return strategy == null ? SyntheticOrder.NO_STRATEGY : strategy.id();
    }

    private String terms(int shardId, BigDecimal quantity, @Nullable BigDecimal price) {
        final String unit = Quantities.unit(context().state().shards().find(shardId));
        return Quantities.text(quantity.toPlainString(), unit)
                + (price == null ? " at market" : "@" + price.toPlainString());
    }

    private static @Nullable String explain(@Nullable RejectReason reason) {
        return reason == null ? null : reason + ": " + reason.meaning();
    }
}
