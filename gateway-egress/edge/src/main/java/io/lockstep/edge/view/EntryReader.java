package io.lockstep.edge.view;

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
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Fill;
import io.lockstep.edge.model.JournalEntry;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.OperationalEvent;
import io.lockstep.edge.model.Rejection;
import io.lockstep.edge.view.Outcomes.Outcome;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.PostingReason;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.order.Side;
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
import java.util.ArrayList;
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
        history.latency().onRead(nowNs, ProcessClock.epochNs());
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
            case AttemptChangedDecoder.TEMPLATE_ID ->
                onAttempt(new AttemptChangedDecoder().wrapAndApplyHeader(buffer, 0, header));
            case PlaceOrderDecoder.TEMPLATE_ID ->
                onPlaced(new PlaceOrderDecoder().wrapAndApplyHeader(buffer, 0, header));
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

    private void onAttempt(AttemptChangedDecoder m) {
        changedOrders.add(m.orderId());
        final RequestState place = RequestState.valueOf(m.placeRequest().name());
        history.orders()
                .tracker(m.orderId(), nowNs)
                .onAttempt(
                        m.attempt(),
                        new OrderTracker.Progress(
                                OrderState.valueOf(m.state().name()),
                                m.filledLots(),
                                m.venueOrderId(),
                                m.venueCode(),
                                place,
                                RequestState.valueOf(m.cancelRequest().name())));
        history.latency().onAttempt(m.orderId(), m.attempt(), place, nowNs);
    }

    private void onPlaced(PlaceOrderDecoder m) {
        history.latency().onPlaced(m.orderId(), m.attempt(), m.causeTimeNs(), m.committedTimeNs());
    }

    private void onPosted(PostedDecoder m) {
        final List<JournalEntry.Posting> postings = new ArrayList<>();
        final JournalEntry entry = new JournalEntry(
                Json.time(nowNs),
                m.accountId(),
                PostingReason.valueOf(m.reason().name()),
                Long.toString(m.reference()),
                postings);
        for (final PostedDecoder.PostingsDecoder posting : m.postings()) {
            final LedgerKind kind = LedgerKind.valueOf(posting.kind().name());
            postings.add(new JournalEntry.Posting(
                    kind,
                    Accounts.owner(kind, posting.ownerId(), names),
                    names.asset(posting.assetId()),
                    Decimal.money(posting.amountUnits())));
        }
        history.journal().append(position, entry);
    }

    private void onOther(String type, String line) {
        history.statistics().onEvent(type, nowNs);
        history.events().append(position, new OperationalEvent(Json.time(nowNs), type, line));
    }

    private void onFill(FillAppliedDecoder m) {
        final SyntheticOrder order = state.orders().find(m.orderId());
        history.earnings().onFill(m, order);
        if (order != null) {
            changedOrders.add(m.orderId());
            history.orders().tracker(m.orderId(), nowNs).onFill(m.priceTicks(), m.quantityLots());
        }
        final Instrument instrument = state.shards().get(m.shardId()).instrument();
        final Side side = Side.valueOf(m.side().name());
        final Liquidity liquidity = Liquidity.valueOf(m.liquidity().name());
        history.statistics()
                .onFill(strategy(order), instrument, m.priceTicks(), m.quantityLots(), liquidity == Liquidity.MAKER);
        history.feeRates().onFill(m, instrument, names.asset(m.feeAssetId()));
        history.market().volumes(instrument.instrumentId()).onFill(nowNs, side == Side.BUY, m.quantityLots());
        history.fills()
                .append(
                        position,
                        new Fill(
                                Json.time(nowNs),
                                names.shard(m.shardId()),
                                instrument.instrumentId(),
                                m.orderId(),
                                m.attempt(),
                                Long.toString(m.tradeId()),
                                side,
                                Decimal.optionalPrice(instrument, m.priceTicks()),
                                Decimal.quantity(instrument, m.quantityLots()),
                                Decimal.money(m.feeUnits()),
                                names.asset(m.feeAssetId()),
                                liquidity,
                                strategy(order)));
    }

    private String strategy(@Nullable SyntheticOrder order) {
        return Strategies.owner(order == null ? SyntheticOrder.NO_STRATEGY : order.strategyId(), names);
    }

    private void onRejected(ProposalRejectedDecoder m) {
        final RejectReason reason = RejectReason.valueOf(m.reason().name());
        final Shard shard = state.shards().find(m.shardId());
        history.statistics().onRejection(reason);
        history.rejections()
                .append(
                        position,
                        new Rejection(
                                Json.time(nowNs),
                                names.shard(m.shardId()),
                                Strategies.owner(m.strategyId(), names),
                                Side.valueOf(m.side().name()),
                                shard == null ? null : Decimal.optionalPrice(shard.instrument(), m.priceTicks()),
                                shard == null ? null : Decimal.quantity(shard.instrument(), m.quantityLots()),
                                reason,
                                reason.meaning()));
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
            final OrderTracker life = history.orders().tracker(order.orderId(), nowNs);
            life.restore(order.attempt());
            life.update(order, names, nowNs);
        }
    }

    private void describeOrder(long orderId) {
        final SyntheticOrder order = state.orders().find(orderId);
        if (order != null) {
            final OrderTracker life = history.orders().tracker(orderId, nowNs);
            final boolean wasOpen = life.isOpen();
            if (life.order() == null) {
                history.statistics().onOrder(strategy(order), order.shard().instrument());
            }
            history.orderUpdates().append(position, life.update(order, names, nowNs));
            if (wasOpen && !life.isOpen() && order.filledLots() > 0) {
                history.statistics()
                        .onFilledOrder(strategy(order), order.shard().instrument());
            }
            history.orders().onChanged(orderId, life);
        }
    }

    private void describePosition(int shardId) {
        final Shard shard = state.shards().get(shardId);
        history.positions().append(position, Accounts.position(state, shard));
    }
}
