package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.ChangeProposedDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.InputAckDecoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.OrdersOpenedDecoder;
import io.lockstep.codecs.outbox.ParameterChangedDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import io.lockstep.codecs.outbox.PostedDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.codecs.outbox.RiskLimitChangedDecoder;
import io.lockstep.edge.view.Outcomes.Outcome;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.session.Sources;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Makes events of what the engine said to one entry of the log. */
final class EntryReader {
    private final CellHistory history;
    private final EngineState state;
    private final Names names;
    private final OutputText text;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TreeSet<Long> changedOrders = new TreeSet<>();
    private final TreeSet<Integer> changedPositions = new TreeSet<>();

    /** By source: the order that its input opened. */
    private final TreeMap<Integer, Long> opened = new TreeMap<>();

    private long position;
    private long nowNs;

    EntryReader(CellHistory history, EngineState state) {
        this.history = history;
        this.state = state;
        names = new Names(state);
        text = new OutputText(names);
    }

    Names names() {
        return names;
    }

    void read(long newPosition, List<DirectBuffer> outputs) {
        position = newPosition;
        nowNs = state.clock().nowNs();
        history.hops().onRead(nowNs, ProcessClock.epochNs());
        for (final DirectBuffer output : outputs) {
            read(output);
        }
        changedOrders.forEach(this::describeOrder);
        changedOrders.clear();
        changedPositions.forEach(this::describePosition);
        changedPositions.clear();
        opened.clear();
    }

    private void read(DirectBuffer buffer) {
        header.wrap(buffer, 0);
        switch (header.templateId()) {
            case OrderChangedDecoder.TEMPLATE_ID ->
                changedOrders.add(new OrderChangedDecoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .orderId());
            case AttemptChangedDecoder.TEMPLATE_ID -> {
                final var m = new AttemptChangedDecoder().wrapAndApplyHeader(buffer, 0, header);
                changedOrders.add(m.orderId());
                history.orders().life(m.orderId(), nowNs).onAttempt(m);
                history.hops().onAttempt(m, nowNs);
            }
            case PlaceOrderDecoder.TEMPLATE_ID ->
                history.hops().onPlaced(new PlaceOrderDecoder().wrapAndApplyHeader(buffer, 0, header));
            case PostedDecoder.TEMPLATE_ID -> onPosted(new PostedDecoder().wrapAndApplyHeader(buffer, 0, header));
            case FillAppliedDecoder.TEMPLATE_ID ->
                onFill(new FillAppliedDecoder().wrapAndApplyHeader(buffer, 0, header));
            case PositionChangedDecoder.TEMPLATE_ID -> {
                final int shardId = new PositionChangedDecoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .shardId();
                changedPositions.add(shardId);
                history.earnings().onPosition(state, names, shardId);
            }
            case ProposalRejectedDecoder.TEMPLATE_ID ->
                onRejected(new ProposalRejectedDecoder().wrapAndApplyHeader(buffer, 0, header));
            case OrdersOpenedDecoder.TEMPLATE_ID -> {
                final var m = new OrdersOpenedDecoder().wrapAndApplyHeader(buffer, 0, header);
                opened.put(m.sourceId(), m.firstOrderId());
            }
            case InputAckDecoder.TEMPLATE_ID ->
                onAnswer(
                        new InputAckDecoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .sourceId(),
                        RejectReason.NONE,
                        0);
            case InputRejectedDecoder.TEMPLATE_ID -> {
                final var m = new InputRejectedDecoder().wrapAndApplyHeader(buffer, 0, header);
                onAnswer(m.sourceId(), RejectReason.valueOf(m.reason().name()), m.changeId());
            }
            case ParameterChangedDecoder.TEMPLATE_ID ->
                onParameter(new ParameterChangedDecoder().wrapAndApplyHeader(buffer, 0, header));
            case RiskLimitChangedDecoder.TEMPLATE_ID ->
                onLimit(new RiskLimitChangedDecoder().wrapAndApplyHeader(buffer, 0, header));
            case ChangeProposedDecoder.TEMPLATE_ID ->
                onProposed(new ChangeProposedDecoder().wrapAndApplyHeader(buffer, 0, header));
            default -> {
                final LogLine line = text.of(buffer, 0);
                onOther(line.type(), line.text());
            }
        }
    }

    /** Setting a parameter to its current value is not an event. */
    private void onParameter(ParameterChangedDecoder m) {
        final StrategySlot slot = state.strategies().find(m.strategyId());
        if (slot != null && m.oldValue() != m.newValue()) {
            final Parameter parameter = slot.context().parameters().get(m.parameterIndex());
            final Unit unit = Units.of(parameter, slot.context().shard().instrument());
            onOther(
                    "ParameterChanged",
                    slot.name() + ": " + parameter.name() + " " + unit.format(m.oldValue()) + " → "
                            + unit.format(m.newValue()));
        }
    }

    private void onLimit(RiskLimitChangedDecoder m) {
        final RiskLimit limit = RiskLimit.valueOf(m.limitKind().name());
        final Scope scope = Scope.valueOf(m.scopeKind().name());
        final Shard shard = scope == Scope.SHARD ? state.shards().find(m.scopeId()) : null;
        onOther(
                "RiskLimitChanged",
                Risks.name(scope, m.scopeId(), names) + ": " + limit + " "
                        + Risks.text(limit, m.oldValue(), shard, state) + " → "
                        + Risks.text(limit, m.newValue(), shard, state));
    }

    private void onProposed(ChangeProposedDecoder m) {
        for (final PendingChange change : Section.all(state.changes().pending())) {
            if (change.changeId() == m.changeId()) {
                onOther(
                        "ChangeProposed",
                        "change " + change.changeId() + " proposed by " + change.person() + ": "
                                + Risks.text(change.wanted(), state, names));
            }
        }
    }

    private void onPosted(PostedDecoder m) {
        history.event(Channel.JOURNAL, position, nowNs, Json.object(json -> {
            json.writeStringField("time", Json.time(nowNs));
            Postings.write(json, m, names);
        }));
    }

    private void onOther(String type, String line) {
        history.dealings().onEvent(type, nowNs);
        history.event(Channel.EVENTS, position, nowNs, Json.object(json -> {
            json.writeStringField("time", Json.time(nowNs));
            json.writeStringField("type", type);
            json.writeStringField("text", line);
        }));
    }

    private void onFill(FillAppliedDecoder m) {
        final SyntheticOrder order = state.orders().find(m.orderId());
        history.earnings().onFill(m, order);
        if (order != null) {
            changedOrders.add(m.orderId());
            history.orders().life(m.orderId(), nowNs).onFill(m);
        }
        final Instrument instrument = state.shards().get(m.shardId()).instrument();
        history.dealings().onFill(strategy(order), instrument, m);
        history.feeRates().onFill(m, instrument, names.asset(m.feeAssetId()));
        history.market()
                .volumes(instrument.instrumentId())
                .onFill(nowNs, m.side() == io.lockstep.codecs.outbox.Side.BUY, m.quantityLots());
        history.event(Channel.FILLS, position, nowNs, Json.object(json -> {
            json.writeStringField("time", Json.time(nowNs));
            json.writeStringField("shard", names.shard(m.shardId()));
            json.writeNumberField("instrument", instrument.instrumentId());
            json.writeNumberField("order", m.orderId());
            json.writeNumberField("attempt", m.attempt());
            json.writeStringField("trade", Long.toString(m.tradeId()));
            json.writeStringField("side", m.side().name());
            writeTerms(json, instrument, m.priceTicks(), m.quantityLots());
            json.writeStringField("fee", Amounts.money(m.feeUnits()));
            json.writeStringField("feeAsset", names.asset(m.feeAssetId()));
            json.writeStringField("liquidity", m.liquidity().name());
            json.writeStringField("strategy", strategy(order));
        }));
    }

    private String strategy(@Nullable SyntheticOrder order) {
        return order == null || order.strategyId() == SyntheticOrder.NO_STRATEGY
                ? Earnings.BY_HAND
                : names.strategy(order.strategyId());
    }

    private static void writeTerms(JsonGenerator json, Instrument instrument, long priceTicks, long lots)
            throws IOException {
        if (priceTicks != 0) {
            json.writeStringField("price", Amounts.price(instrument, priceTicks));
        }
        json.writeStringField("quantity", Amounts.quantity(instrument, lots));
    }

    private void onRejected(ProposalRejectedDecoder m) {
        final RejectReason reason = RejectReason.valueOf(m.reason().name());
        final Shard shard = state.shards().find(m.shardId());
        history.dealings().onRefused(reason);
        history.event(Channel.DECISIONS, position, nowNs, Json.object(json -> {
            json.writeStringField("time", Json.time(nowNs));
            json.writeStringField("shard", names.shard(m.shardId()));
            json.writeStringField(
                    "strategy",
                    m.strategyId() == SyntheticOrder.NO_STRATEGY ? Earnings.BY_HAND : names.strategy(m.strategyId()));
            json.writeStringField("side", m.side().name());
            if (shard != null) {
                writeTerms(json, shard.instrument(), m.priceTicks(), m.quantityLots());
            }
            json.writeStringField("reason", reason.name());
            json.writeStringField("why", reason.meaning());
        }));
    }

    /** Whoever speaks for the source now said what is answered. */
    private void onAnswer(int sourceId, RejectReason reason, long changeId) {
        final Sources.Source source = state.sources().find(sourceId);
        final boolean isFinal = reason != RejectReason.SEQUENCE_GAP
                && reason != RejectReason.UNKNOWN_SOURCE
                && reason != RejectReason.NUMBER_TAKEN;
        if (source != null && isFinal) {
            final Outcome outcome = new Outcome(position, reason, changeId, opened.getOrDefault(sourceId, 0L));
            history.outcomes().onAnswer(source.writerId(), outcome);
        }
    }

    /** Those of a snapshot, of which nobody told. */
    void describeOpenOrders() {
        nowNs = state.clock().nowNs();
        SyntheticOrder order = state.orders().firstOpen();
        for (; order != null; order = state.orders().after(order)) {
            final OrderLife life = history.orders().life(order.orderId(), nowNs);
            life.restore(order.attempt());
            life.describe(order, names, nowNs);
        }
    }

    private void describeOrder(long orderId) {
        final SyntheticOrder order = state.orders().find(orderId);
        if (order != null) {
            final OrderLife life = history.orders().life(orderId, nowNs);
            final boolean wasOpen = life.isOpen();
            if (!life.isDescribed()) {
                history.dealings().onOrder(strategy(order), order.shard().instrument());
            }
            history.event(Channel.ORDERS, position, nowNs, life.describe(order, names, nowNs));
            if (wasOpen && !life.isOpen() && order.filledLots() > 0) {
                history.dealings().onFilled(strategy(order), order.shard().instrument());
            }
            history.orders().onChanged(orderId, life);
        }
    }

    private void describePosition(int shardId) {
        final Shard shard = state.shards().get(shardId);
        history.event(
                Channel.POSITIONS,
                position,
                nowNs,
                Json.object(json -> Positions.writeFields(json, state, shard, names)));
    }
}
