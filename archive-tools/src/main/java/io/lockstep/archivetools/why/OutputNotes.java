package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.why.Story.Fill;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.outbox.AnomalyDecoder;
import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import io.lockstep.codecs.outbox.PostedDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.codecs.outbox.ResolveOrderDecoder;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** What the engine says of the orders whose stories are collected. */
final class OutputNotes {
    private static final int UNITS = -8;

    private final Collector collector;
    private final Playhead at;
    private final Names names;
    private final OutputText text;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final CancelAttemptDecoder cancel = new CancelAttemptDecoder();
    private final ResolveOrderDecoder resolve = new ResolveOrderDecoder();
    private final OrderChangedDecoder order = new OrderChangedDecoder();
    private final AttemptChangedDecoder attempt = new AttemptChangedDecoder();
    private final FillAppliedDecoder fill = new FillAppliedDecoder();
    private final ProposalRejectedDecoder refused = new ProposalRejectedDecoder();
    private final AnomalyDecoder anomaly = new AnomalyDecoder();
    private String postings = "";
    private @Nullable StoryBuilder filled;

    OutputNotes(Collector collector, Playhead at) {
        this.collector = collector;
        this.at = at;
        names = at.names();
        text = new OutputText(names);
    }

    void onOutput(DirectBuffer buffer, int offset) {
        header.wrap(buffer, offset);
        switch (header.templateId()) {
            case PlaceOrderDecoder.TEMPLATE_ID -> place(buffer, offset);
            case CancelAttemptDecoder.TEMPLATE_ID -> {
                cancel.wrapAndApplyHeader(buffer, offset, header);
                note(cancel.orderId(), cancel.attempt(), buffer, offset);
            }
            case ResolveOrderDecoder.TEMPLATE_ID -> {
                resolve.wrapAndApplyHeader(buffer, offset, header);
                note(resolve.orderId(), resolve.attempt(), buffer, offset);
            }
            case OrderChangedDecoder.TEMPLATE_ID -> order(buffer, offset);
            case AttemptChangedDecoder.TEMPLATE_ID -> attempt(buffer, offset);
            case PostedDecoder.TEMPLATE_ID -> postings = text.of(buffer, offset).text();
            case FillAppliedDecoder.TEMPLATE_ID -> fill(buffer, offset);
            case PositionChangedDecoder.TEMPLATE_ID -> position(buffer, offset);
            case ProposalRejectedDecoder.TEMPLATE_ID -> refused(buffer, offset);
            case AnomalyDecoder.TEMPLATE_ID -> {
                anomaly.wrapAndApplyHeader(buffer, offset, header);
                note(anomaly.orderId(), 0, buffer, offset);
            }
            case InputRejectedDecoder.TEMPLATE_ID -> {
                final String why = text.of(buffer, offset).text();
                collector.touched().forEach(story -> collector.step(story, 0, why));
            }
            default -> {} // says nothing of orders
        }
    }

    private @Nullable StoryBuilder note(long orderId, int attemptNumber, DirectBuffer buffer, int offset) {
        if (header.templateId() != ProposalRejectedDecoder.TEMPLATE_ID) {
            collector.concerns(orderId);
        }
        final StoryBuilder story = collector.find(orderId);
        if (story != null) {
            collector.touch(story);
            collector.step(story, attemptNumber, text.of(buffer, offset).text());
        }
        return story;
    }

    private void place(DirectBuffer buffer, int offset) {
        place.wrapAndApplyHeader(buffer, offset, header);
        final StoryBuilder story = note(place.orderId(), place.attempt(), buffer, offset);
        if (story != null && !story.attempts.containsKey(place.attempt())) {
            final AttemptBuilder sent = story.attempt(place.attempt());
            sent.account = place.accountId();
            sent.gateway = at.state().accounts().get(place.accountId()).holderGatewayId();
            sent.epoch = place.epoch();
            sent.committed(place.causeTimeNs(), place.committedTimeNs());
            sent.side = place.side().name();
            sent.quantity = names.quantity(place.shardId(), place.quantityLots());
            sent.price = names.price(place.shardId(), place.priceTicks());
            sent.type = place.orderType() + " " + place.timeInForce()
                    + (place.flags().postOnly() ? " POST_ONLY" : "")
                    + (place.flags().reduceOnly() ? " REDUCE_ONLY" : "");
        }
    }

    private String terms(int shardId, long lots, long ticks) {
        return names.quantity(shardId, lots) + (ticks == 0 ? " at market" : "@" + names.price(shardId, ticks));
    }

    private void order(DirectBuffer buffer, int offset) {
        order.wrapAndApplyHeader(buffer, offset, header);
        final StoryBuilder story = note(order.orderId(), order.attempt(), buffer, offset);
        if (story == null) {
            return;
        }
        if (story.causePosition < 0) {
            collector.begin(story, order.shardId(), order.strategyId());
            story.terms = order.side() + " " + terms(order.shardId(), order.quantityLots(), order.priceTicks()) + " "
                    + story.shard + type(order.orderId());
        }
        story.onTerms(
                terms(order.shardId(), order.quantityLots(), order.priceTicks()),
                order.strategyId() == SyntheticOrder.NO_STRATEGY);
        story.state = order.state().name();
        story.filled = names.quantity(order.shardId(), order.filledLots());
        story.reason = reason(order.reason());
        final SyntheticOrder known = at.state().orders().find(order.orderId());
        story.endedNs = known == null || known.isEnded() ? at.timeNs() : 0;
    }

    private String type(long orderId) {
        final SyntheticOrder known = at.state().orders().find(orderId);
        return known == null
                ? ""
                : " " + known.terms().type() + " " + known.terms().timeInForce();
    }

    private static @Nullable String reason(RejectReason reason) {
        return reason == RejectReason.NONE
                ? null
                : reason + ": "
                        + io.lockstep.statemachine.engine.RejectReason.valueOf(reason.name())
                                .meaning();
    }

    private void attempt(DirectBuffer buffer, int offset) {
        attempt.wrapAndApplyHeader(buffer, offset, header);
        final StoryBuilder story = note(attempt.orderId(), attempt.attempt(), buffer, offset);
        if (story != null) {
            final AttemptBuilder changed = story.attempt(attempt.attempt());
            changed.state = attempt.state().name();
            changed.venueOrderId = attempt.venueOrderId();
            changed.venueCode = attempt.venueCode();
        }
    }

    private void fill(DirectBuffer buffer, int offset) {
        fill.wrapAndApplyHeader(buffer, offset, header);
        filled = note(fill.orderId(), fill.attempt(), buffer, offset);
        if (filled != null) {
            filled.fills.add(new Fill(
                    fill.tradeId(),
                    fill.attempt(),
                    at.position(),
                    at.timeNs(),
                    names.quantity(fill.shardId(), fill.quantityLots()),
                    names.price(fill.shardId(), fill.priceTicks()),
                    fill.liquidity().name(),
                    Decimals.text(fill.feeUnits(), UNITS) + " " + names.asset(fill.feeAssetId()),
                    postings,
                    ""));
        }
        postings = "";
    }

    /** Comes right behind the fill that changed it. */
    private void position(DirectBuffer buffer, int offset) {
        if (filled != null && !filled.fills.isEmpty()) {
            final Fill last = filled.fills.removeLast();
            filled.fills.add(new Fill(
                    last.tradeId(),
                    last.attempt(),
                    last.logPosition(),
                    last.timeNs(),
                    last.quantity(),
                    last.price(),
                    last.liquidity(),
                    last.fee(),
                    last.postings(),
                    text.of(buffer, offset).text()));
        }
        filled = null;
    }

    /** What was refused may be a new order, or a change of one that there is. */
    private void refused(DirectBuffer buffer, int offset) {
        refused.wrapAndApplyHeader(buffer, offset, header);
        final StoryBuilder story = note(refused.orderId(), 0, buffer, offset);
        if (story == null) {
            return;
        }
        if (story.causePosition < 0 && at.state().orders().find(refused.orderId()) == null) {
            collector.begin(story, refused.shardId(), refused.strategyId());
            story.terms = refused.side() + " " + terms(refused.shardId(), refused.quantityLots(), refused.priceTicks())
                    + " " + story.shard;
            story.state = "REFUSED";
            story.reason = reason(refused.reason());
            story.endedNs = at.timeNs();
        }
    }
}
