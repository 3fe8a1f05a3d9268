package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.AmendOrderDecoder;
import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.outbox.BotLeaseInfoDecoder;
import io.lockstep.codecs.outbox.FeedChangedDecoder;
import io.lockstep.codecs.outbox.FeedState;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.OrderState;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.codecs.outbox.RiskLimitChangedDecoder;
import io.lockstep.codecs.outbox.Scope;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.StrategyChangedDecoder;
import io.lockstep.codecs.outbox.StrategyState;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.simulation.stops.UserView;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.SimulatedStrategies;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/**
 * Checks {@link Checker#MANAGED} for the limit entries of targets, as "With backstops" in trade-management.md describes them. It reads
 * only inputs, outputs and the API's fields. A Java strategy's requests are not in the log, so only the bot's are compared with its orders.
 */
final class LimitEntryWatch {
    private record Limit(RiskLimit kind, Scope scope, int id) {}

    private record Quote(long sequence, long bidTicks, long askTicks) {}

    private static final class Entry {
        long orderId;
        int shardId;
        int owner;
        long createdNs;
        int releasedAttempt;
        int attempt;
        boolean isLimit;
        boolean isAtVenue;
        /** Whether an operator has amended its current attempt, which is then replaced at once. */
        boolean isAmended;
    }

    private final ClusterObserver observer;
    private final IntUnaryOperator instrumentOfShard;
    private final BotTargets targets = new BotTargets();
    private final List<DirectBuffer> outputs = new ArrayList<>();
    private final Map<Long, Entry> entries = new HashMap<>();
    private final Map<Limit, Long> limits = new HashMap<>();
    private final Map<Integer, Quote> quotes = new HashMap<>();
    private final Map<Integer, FeedState> feeds = new HashMap<>();
    /** Orders whose quantity or position an operator has changed, so that they may exceed their target. */
    private final Set<Long> overriddenIds = new HashSet<>();

    private final Set<Long> closedSessions = new HashSet<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private boolean isBotRunning;
    private long botPosition;

    /** Monotonic log time: the maximum of all entry timestamps. */
    private long logNs;

    LimitEntryWatch(ClusterObserver observer, IntUnaryOperator instrumentOfShard) {
        this.observer = observer;
        this.instrumentOfShard = instrumentOfShard;
    }

    void onOutput(DirectBuffer buffer, int offset, int length) {
        switch (header.wrap(buffer, offset).templateId()) {
            case OrderChangedDecoder.TEMPLATE_ID,
                    PlaceOrderDecoder.TEMPLATE_ID,
                    RiskLimitChangedDecoder.TEMPLATE_ID,
                    FeedChangedDecoder.TEMPLATE_ID,
                    StrategyChangedDecoder.TEMPLATE_ID,
                    BotLeaseInfoDecoder.TEMPLATE_ID,
                    InputRejectedDecoder.TEMPLATE_ID -> {
                final byte[] copy = new byte[length];
                buffer.getBytes(offset, copy);
                outputs.add(new UnsafeBuffer(copy));
            }
            default -> {}
        }
    }

    /** The outputs so far precede the entry's message, and are checked without it. */
    void onTimersRun(LogEntry entry, UserView view) {
        logNs = Math.max(logNs, entry.timeNs());
        applyOutputs(logNs, view);
    }

    void onApplied(LogEntry entry, UserView view) {
        logNs = Math.max(logNs, entry.timeNs());
        if (entry.kind() == LogEntry.Kind.SESSION_CLOSED) {
            closedSessions.add(entry.session());
        } else if (entry.kind() == LogEntry.Kind.MESSAGE
                && !closedSessions.contains(entry.session())
                && outputs(InputRejectedDecoder.TEMPLATE_ID).isEmpty()) {
            onInput(entry.bytes(), logNs);
        }
        applyOutputs(logNs, view);
    }

    private void onInput(DirectBuffer input, long nowNs) {
        if (template(input) == BestQuoteDecoder.TEMPLATE_ID) {
            final BestQuoteDecoder quote = decode(input, new BestQuoteDecoder());
            quotes.merge(
                    quote.instrumentId(),
                    new Quote(quote.venueSequence(), quote.bidTicks(), quote.askTicks()),
                    (old, next) -> next.sequence > old.sequence ? next : old);
        } else if (template(input) == AmendOrderDecoder.TEMPLATE_ID) {
            onAmend(decode(input, new AmendOrderDecoder()).orderId());
        } else if (template(input) == PositionAssignedDecoder.TEMPLATE_ID
                && decode(input, new PositionAssignedDecoder()).toStrategyId() == Traders.BOT) {
            overriddenIds.addAll(entries.keySet());
        }
        for (DirectBuffer output : outputs(BotLeaseInfoDecoder.TEMPLATE_ID)) {
            // A decision has applied if its response is the first with its log position.
            final long position = decode(output, new BotLeaseInfoDecoder()).position();
            if (template(input) == BotDecisionDecoder.TEMPLATE_ID && position != botPosition) {
                targets.onDecision(decode(input, new BotDecisionDecoder()), isBotRunning, nowNs, this::bestTicks);
            }
            botPosition = position;
        }
    }

    private void onAmend(long orderId) {
        overriddenIds.add(orderId);
        final Entry entry = entries.get(orderId);
        if (entry != null) {
            entry.isAmended = entry.isAtVenue;
        }
    }

    private long bestTicks(long shardId, long side) {
        final Quote quote = quotes.getOrDefault(instrumentOfShard.applyAsInt((int) shardId), new Quote(0, 0, 0));
        return side == TradeRequest.BEST_BID ? quote.bidTicks : quote.askTicks;
    }

    private void applyOutputs(long nowNs, UserView view) {
        // An attempt can precede its order's first event.
        for (DirectBuffer output : outputs(OrderChangedDecoder.TEMPLATE_ID)) {
            onOrder(decode(output, new OrderChangedDecoder()), nowNs, view);
        }
        for (DirectBuffer output : outputs) {
            switch (template(output)) {
                case OrderChangedDecoder.TEMPLATE_ID -> checkRelease(decode(output, new OrderChangedDecoder()));
                case PlaceOrderDecoder.TEMPLATE_ID -> onPlace(decode(output, new PlaceOrderDecoder()), nowNs, view);
                case RiskLimitChangedDecoder.TEMPLATE_ID -> {
                    final RiskLimitChangedDecoder change = decode(output, new RiskLimitChangedDecoder());
                    final int id = change.scopeKind() == Scope.TOTAL ? 0 : change.scopeId();
                    limits.put(new Limit(change.limitKind(), change.scopeKind(), id), change.newValue());
                }
                case FeedChangedDecoder.TEMPLATE_ID -> {
                    final FeedChangedDecoder change = decode(output, new FeedChangedDecoder());
                    feeds.put(change.instrumentId(), change.state());
                }
                case StrategyChangedDecoder.TEMPLATE_ID -> {
                    final StrategyChangedDecoder change = decode(output, new StrategyChangedDecoder());
                    if (change.strategyId() == Traders.BOT) {
                        isBotRunning = change.state() == StrategyState.RUNNING;
                    }
                }
                default -> {}
            }
        }
        outputs.clear();
    }

    private void onOrder(OrderChangedDecoder event, long nowNs, UserView view) {
        if (event.strategyId() != Traders.BOT && !Traders.PORTFOLIOS.contains(event.strategyId())) {
            return;
        }
        final long orderId = event.orderId();
        if (!entries.containsKey(orderId) && !view.order(orderId).onlyReduces()) {
            final Entry entry = new Entry();
            entry.orderId = orderId;
            entry.shardId = event.shardId();
            entry.owner = event.strategyId();
            entry.createdNs = nowNs;
            entry.isLimit = event.priceTicks() > 0;
            entries.put(orderId, entry);
        }
    }

    private void onPlace(PlaceOrderDecoder place, long nowNs, UserView view) {
        final Entry entry = entries.get(place.orderId());
        if (entry == null || place.attempt() <= entry.attempt) {
            return; // the outbox repeats attempts for a gateway that has missed them
        }
        entry.attempt = place.attempt();
        final int side = place.side() == Side.BUY ? 1 : -1;
        if (entry.isLimit && mustWait(place.shardId(), entry.owner)) {
            checkAttempt(place, entry, nowNs);
        }
        if (entry.owner == Traders.BOT && !overriddenIds.contains(place.orderId())) {
            final long heldLots = view.positions(place.shardId()).stream()
                    .filter(each -> each.owner() == Traders.BOT)
                    .mapToLong(UserView.Position::lots)
                    .sum();
            final String violation = targets.violation(place, side, heldLots, nowNs);
            if (violation != null && side * heldLots >= 0) {
                report(entry, violation);
            }
        }
    }

    /** An attempt is released when it is first PENDING, or waits for its leverage. It may then wait for a backstop's cancellation, while the price moves. */
    private void checkRelease(OrderChangedDecoder event) {
        final Entry entry = entries.get(event.orderId());
        if (entry == null) {
            return;
        }
        entry.isAtVenue = event.state() != OrderState.WAITING;
        entry.isAmended &= entry.isAtVenue;
        final boolean awaitsLeverage = !entry.isAtVenue && event.reason() == RejectReason.LEVERAGE_PENDING;
        final int attempt = event.attempt() + (awaitsLeverage ? 1 : 0);
        if ((event.state() != OrderState.PENDING && !awaitsLeverage) || attempt <= entry.releasedAttempt) {
            return;
        }
        final boolean isReplacement = entry.isAmended;
        entry.isAmended = false;
        entry.releasedAttempt = attempt;
        if (isReplacement || !entry.isLimit || !mustWait(event.shardId(), entry.owner)) {
            return;
        }
        final int instrumentId = instrumentOfShard.applyAsInt(event.shardId());
        final Quote quote = quotes.get(instrumentId);
        final long ticks = event.priceTicks();
        if (quote == null || feeds.get(instrumentId) == FeedState.STALE) {
            report(entry, "is released without a feed");
        } else if (event.side() == Side.BUY ? quote.askTicks > ticks : quote.bidTicks < ticks) {
            report(entry, "is released at " + ticks + ", which " + quote + " has not reached");
        }
    }

    private void checkAttempt(PlaceOrderDecoder place, Entry entry, long nowNs) {
        if (place.orderType() != OrderType.LIMIT || place.timeInForce() != TimeInForce.IOC) {
            report(entry, "is sent as " + place.orderType() + " " + place.timeInForce() + ", not as LIMIT IOC");
        } else if (nowNs - entry.createdNs > SimulatedStrategies.MAX_LIMIT_TIMEOUT.toNanos()) {
            report(entry, "is sent after the longest timeout");
        }
    }

    private boolean mustWait(int shardId, int owner) {
        return !isSet(RiskLimit.RESTING_ENTRIES, Scope.TOTAL, 0)
                && (isSet(RiskLimit.BACKSTOP_PPM, Scope.TOTAL, 0)
                        || isSet(RiskLimit.BACKSTOP_PPM, Scope.ACCOUNT, TradedWorld.account(shardId))
                        || isSet(RiskLimit.BACKSTOP_PPM, Scope.STRATEGY, owner)
                        || isSet(RiskLimit.BACKSTOP_PPM, Scope.SHARD, shardId));
    }

    private boolean isSet(RiskLimit kind, Scope scope, int id) {
        return limits.getOrDefault(new Limit(kind, scope, id), 0L) > 0;
    }

    private List<DirectBuffer> outputs(int template) {
        return outputs.isEmpty()
                ? List.of()
                : outputs.stream().filter(each -> template(each) == template).toList();
    }

    private int template(DirectBuffer message) {
        return header.wrap(message, 0).templateId();
    }

    private <D extends MessageDecoderFlyweight> D decode(DirectBuffer message, D decoder) {
        header.wrap(message, 0);
        decoder.wrap(message, header.encodedLength(), header.blockLength(), header.version());
        return decoder;
    }

    private void report(Entry entry, String problem) {
        final String owner = "strategy " + entry.owner + " on shard " + entry.shardId;
        observer.onViolation(Checker.MANAGED, "entry " + entry.orderId + " of " + owner + " " + problem);
    }
}
