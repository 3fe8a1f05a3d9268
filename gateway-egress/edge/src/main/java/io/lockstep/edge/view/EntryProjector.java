package io.lockstep.edge.view;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.Unit;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.JournalEntry;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.OperationalEvent;
import io.lockstep.edge.model.Rejection;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.ChangeProposed;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.InputResult;
import io.lockstep.events.Measure;
import io.lockstep.events.Notice;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.OrderUpdated;
import io.lockstep.events.ParameterChanged;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.Posting;
import io.lockstep.events.RiskLimitChanged;
import io.lockstep.events.ShardRef;
import io.lockstep.events.StrategyRef;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.pnl.PnlKey;
import io.lockstep.events.stream.EventContext;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Applies the events of one log entry to a {@link CellHistory}, as the API's records. */
final class EntryProjector {
    /** The kinds that it needs besides notices. */
    static final Set<EventKind> KINDS = Set.of(
            EventKind.ORDER_UPDATED,
            EventKind.ATTEMPT_SENT,
            EventKind.ATTEMPT_UPDATED,
            EventKind.ORDER_REJECTED,
            EventKind.FILL,
            EventKind.POSTING,
            EventKind.POSITION_UPDATED,
            EventKind.INPUT_RESULT);

    /** After these rejections the sender repeats the command. */
    private static final Set<RejectReason> RETRIED =
            Set.of(RejectReason.SEQUENCE_GAP, RejectReason.UNKNOWN_SOURCE, RejectReason.NUMBER_TAKEN);

    private final CellHistory history;
    private final EngineState state;
    private final Names names;
    private final long position;
    private final long nowNs;
    private final Set<Long> changedOrders = new TreeSet<>();
    private final Set<Integer> changedPositions = new TreeSet<>();

    EntryProjector(CellHistory history, EventContext context) {
        this.history = history;
        state = context.state();
        names = context.names();
        position = context.position();
        nowNs = state.clock().nowNs();
    }

    /** An order or a position is published once for an entry, however many of its events concern it. */
    void apply(List<Event> events) {
        history.latency().onRead(nowNs, ProcessClock.epochNs());
        events.forEach(this::apply);
        changedOrders.forEach(this::publishOrder);
        changedPositions.forEach(shardId -> history.positions()
                .append(position, Accounts.position(state, state.shards().get(shardId))));
    }

    private void apply(Event event) {
        switch (event) {
            case OrderUpdated order -> changedOrders.add(order.orderId());
            case AttemptSent sent ->
                history.latency()
                        .onPlaced(
                                sent.orderId(),
                                sent.attempt(),
                                EpochNanos.of(sent.causeTime()),
                                EpochNanos.of(sent.committedTime()));
            case AttemptUpdated attempt -> onAttempt(attempt);
            case OrderRejected rejected -> onRejected(rejected);
            case Fill fill -> onFill(fill);
            case Posting posting -> onPosting(posting);
            case PositionUpdated updated -> changedPositions.add(updated.shard().id());
            case InputResult result -> onResult(result);
            case Notice notice -> onNotice(notice);
            default ->
                throw new IllegalArgumentException(
                        "internal error: the stream received a kind of event that it did not select: " + event);
        }
    }

    private Instrument instrument(ShardRef shard) {
        return state.shards().get(shard.id()).instrument();
    }

    private static String owner(@Nullable StrategyRef strategy) {
        return strategy == null ? PnlKey.MANUAL : strategy.name();
    }

    private void onAttempt(AttemptUpdated attempt) {
        changedOrders.add(attempt.orderId());
        if (attempt.attempt() == ClientOrderId.STOP_ATTEMPT) {
            changedPositions.add(attempt.shard().id());
        }
        final OrderTracker.Progress progress = new OrderTracker.Progress(
                attempt.state(),
                EngineUnits.lots(instrument(attempt.shard()), attempt.filled()),
                attempt.venueOrderId(),
                attempt.venueCode(),
                attempt.placeRequest(),
                attempt.cancelRequest());
        history.orders().tracker(attempt.orderId(), nowNs).onAttempt(attempt.attempt(), progress);
        history.latency().onAttempt(attempt.orderId(), attempt.attempt(), attempt.placeRequest(), nowNs);
    }

    private void onRejected(OrderRejected order) {
        final boolean isKnownShard = state.shards().find(order.shard().id()) != null;
        history.statistics().onRejection(order.reason());
        history.rejections()
                .append(
                        position,
                        new Rejection(
                                Json.time(nowNs),
                                order.shard().name(),
                                owner(order.strategy()),
                                order.side(),
                                isKnownShard && order.price() != null ? Decimal.of(order.price()) : null,
                                isKnownShard ? Decimal.of(order.quantity()) : null,
                                order.reason(),
                                order.reason().meaning()));
    }

    private void onFill(Fill fill) {
        final Instrument instrument = instrument(fill.shard());
        final long ticks = EngineUnits.ticks(instrument, fill.price());
        final long lots = EngineUnits.lots(instrument, fill.quantity());
        if (state.orders().find(fill.orderId()) != null) {
            changedOrders.add(fill.orderId());
            history.orders().tracker(fill.orderId(), nowNs).onFill(ticks, lots);
        }
        history.statistics()
                .onFill(owner(fill.strategy()), instrument, ticks, lots, fill.liquidity() == Liquidity.MAKER);
        history.feeRates().onFill(fill, instrument);
        FillLog.onFill(state, fill, lots, owner(fill.strategy()));
        history.market().volumes(instrument.instrumentId()).onFill(nowNs, fill.side() == Side.BUY, lots);
        history.fills()
                .append(
                        position,
                        new io.lockstep.edge.model.Fill(
                                Json.time(nowNs),
                                fill.shard().name(),
                                instrument.instrumentId(),
                                fill.orderId(),
                                fill.attempt(),
                                Long.toString(fill.tradeId()),
                                fill.side(),
                                Decimal.optionalPrice(instrument, ticks),
                                Decimal.of(fill.quantity()),
                                Decimal.of(fill.fee().stripTrailingZeros()),
                                fill.feeAsset(),
                                fill.liquidity(),
                                owner(fill.strategy()),
                                fill.venueTime()));
    }

    private void onPosting(Posting posting) {
        final List<JournalEntry.Posting> entries = posting.entries().stream()
                .map(entry -> new JournalEntry.Posting(
                        entry.kind(),
                        entry.owner(),
                        entry.asset(),
                        Decimal.of(entry.amount().stripTrailingZeros())))
                .toList();
        history.journal()
                .append(
                        position,
                        new JournalEntry(
                                Json.time(nowNs),
                                posting.account(),
                                posting.reason(),
                                Long.toString(posting.reference()),
                                entries));
    }

    private void onResult(InputResult result) {
        final RejectReason reason = Objects.requireNonNullElse(result.reason(), RejectReason.NONE);
        if (result.writerId() != 0 && !RETRIED.contains(reason)) {
            history.outcomes()
                    .onAnswer(
                            result.writerId(),
                            new Outcomes.Outcome(position, reason, result.changeId(), result.firstOrderId()));
        }
    }

    private void onNotice(Notice notice) {
        if (notice instanceof ParameterChanged changed && changed.oldValue().equals(changed.newValue())) {
            return;
        }
        final long timeNs = Math.max(nowNs, notice.timeNs());
        history.statistics().onEvent(notice.messageType(), timeNs);
        history.events().append(position, new OperationalEvent(Json.time(timeNs), notice.messageType(), text(notice)));
    }

    /** Values are shown in the API's units. */
    private String text(Notice notice) {
        return switch (notice) {
            case ParameterChanged changed -> {
                final StrategySlot slot = Objects.requireNonNull(
                        state.strategies().find(changed.strategy().id()));
                final Unit unit = Units.of(
                        slot.context().parameters().get(changed.parameterIndex()),
                        slot.context().shard().instrument());
                yield slot.name() + ": " + changed.parameter() + " "
                        + unit.format(changed.oldValue().raw()) + " → "
                        + unit.format(changed.newValue().raw());
            }
            case RiskLimitChanged changed ->
                Risks.name(changed.scope().kind(), changed.scope().id(), names) + ": " + changed.limit() + " "
                        + limit(changed, changed.oldValue()) + " → " + limit(changed, changed.newValue());
            case ChangeProposed proposed ->
                Section.all(state.changes().pending()).stream()
                        .filter(change -> change.changeId() == proposed.changeId())
                        .map(change -> "change " + change.changeId() + " proposed by " + change.person() + ": "
                                + Risks.text(change.wanted(), state, names))
                        .findFirst()
                        .orElse(proposed.text());
            default -> notice.text();
        };
    }

    private String limit(RiskLimitChanged changed, @Nullable Measure value) {
        final Shard shard = changed.scope().kind() == Scope.SHARD
                ? state.shards().find(changed.scope().id())
                : null;
        return Risks.text(changed.limit(), value == null ? RiskLimit.NONE : value.raw(), shard, state);
    }

    /** Tracks the open orders of a snapshot, without publishing them as events. */
    void restoreOpenOrders() {
        restore(state.orders().firstOpen());
        Section.all(state.shards()).forEach(shard -> restore(shard.backstops().first()));
    }

    private void restore(@Nullable SyntheticOrder first) {
        for (SyntheticOrder order = first; order != null; order = state.orders().after(order)) {
            final OrderTracker tracker = history.orders().tracker(order.orderId(), nowNs);
            tracker.restore(order.attempt());
            tracker.update(order, names, nowNs);
        }
    }

    private void publishOrder(long orderId) {
        final SyntheticOrder order = state.orders().find(orderId);
        if (order == null) {
            return;
        }
        final OrderTracker tracker = history.orders().tracker(orderId, nowNs);
        final String owner = Strategies.owner(order.strategyId(), names);
        final boolean wasOpen = tracker.isOpen();
        if (tracker.order() == null) {
            history.statistics().onOrder(owner, order.shard().instrument());
        }
        history.orderUpdates().append(position, tracker.update(order, names, nowNs));
        if (wasOpen && !tracker.isOpen() && order.filledLots() > 0) {
            history.statistics().onFilledOrder(owner, order.shard().instrument());
        }
        history.orders().onChanged(orderId, tracker);
    }
}
