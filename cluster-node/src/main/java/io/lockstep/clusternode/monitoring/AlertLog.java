package io.lockstep.clusternode.monitoring;

import io.lockstep.codecs.outbox.AnomalyDecoder;
import io.lockstep.codecs.outbox.AnomalyKind;
import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.DifferenceFoundDecoder;
import io.lockstep.codecs.outbox.EnvironmentChangedDecoder;
import io.lockstep.codecs.outbox.MarketOriginChangedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.TradingStateChangedDecoder;
import io.lockstep.process.Transition;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.bot.BotFault;
import io.lockstep.statemachine.engine.market.MarketOrigin;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.headline.HedgeProblem;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.statemachine.wire.OutputText;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Writes a WARN line for each halt, strategy fault, ledger difference, anomaly, order in doubt, unprotected position and alert of a hedged
 * position. Runs on the engine's thread, and allocates only when it logs or reviews the stops.
 *
 * <p>It is silent while the member replays old log entries. When the replay ends, it reports what is still in force.
 */
public final class AlertLog implements OutputSink {
    private static final long REVIEW_NS = 500_000_000L;

    /** A period in which a stop cannot work, and its cause in the latest warning. */
    private record Outage(long sinceNs, StopState reported) {}

    private static final String RUNBOOK = "See ops/runbooks/no-orders.md";

    private final OutputSink next;
    private final Logger log;
    private final HedgeLog hedges;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradingStateChangedDecoder tradingState = new TradingStateChangedDecoder();
    private final AttemptChangedDecoder attempt = new AttemptChangedDecoder();
    private final AnomalyDecoder anomaly = new AnomalyDecoder();
    private final DifferenceFoundDecoder difference = new DifferenceFoundDecoder();
    private final LongHashSet ordersInDoubt = new LongHashSet();
    private final Map<Integer, MarketOrigin> shardsWithoutLivePrices = new HashMap<>();

    /** The last reported amount of each wallet or position: the gateway repeats its comparison while a difference lasts. */
    private final Map<List<Integer>, Long> differences = new HashMap<>();

    private Map<List<Integer>, Outage> unprotected = Map.of();
    private long nextReviewNs;
    /** Null during the replay. */
    private @Nullable EngineState state;

    public AlertLog(OutputSink next, Logger log) {
        this.next = next;
        this.log = log;
        hedges = new HedgeLog(log);
    }

    /** Checks the positions' stops and the hedged positions twice a second. Call it between two inputs. */
    public void reviewStops() {
        final EngineState current = state;
        if (current == null || current.clock().nowNs() < nextReviewNs) {
            return;
        }
        nextReviewNs = current.clock().nowNs() + REVIEW_NS;
        hedges.review(HedgeProblem.of(current), current.clock().nowNs());
        final Map<List<Integer>, Outage> before = unprotected;
        unprotected = new HashMap<>();
        for (OwnedPosition position : new Protection(current).monitored()) {
            if (position.state().isUnprotected()) {
                final List<Integer> key = List.of(position.shardId(), position.strategyId());
                final Outage known =
                        before.getOrDefault(key, new Outage(current.clock().nowNs(), StopState.NONE));
                final boolean isDue = current.clock().nowNs() - known.sinceNs >= StopState.ALERT_DELAY_NS
                        && !isExpected(position.state());
                unprotected.put(key, isDue ? new Outage(known.sinceNs, position.state()) : known);
                if (isDue && known.reported != position.state()) {
                    log.warn(
                            "position UNPROTECTED: {}. See ops/runbooks/alerts.md#lockstepunprotectedposition",
                            OwnedPositions.text(new Names(current), position));
                }
            }
        }
    }

    private static boolean isExpected(StopState stop) {
        return (stop == StopState.NO_GATEWAY || stop == StopState.NO_PRICES) && Transition.isUnderWay();
    }

    public boolean isReplaying() {
        return state == null;
    }

    /** Reports what is in force now, and from here on every new event. Call it between two inputs. */
    public void endReplay(EngineState current) {
        state = current;
        final Names names = new Names(current);
        final Slots<RiskScope> scopes = current.scopes().all();
        for (int i = 0; i < scopes.end(); i++) {
            final RiskScope scope = scopes.get(i);
            if (scope.state() != TradingState.ACTIVE) {
                log.warn(
                        "trading is still {} on {}, cause {}. {}",
                        scope.state(),
                        names.scope(scope.kind().name(), scope.id()),
                        EngineSample.cause(scope),
                        runbook(EngineSample.cause(scope)));
            }
        }
        reviewPrices(current);
        for (int id = 0; id < current.strategies().end(); id++) {
            final StrategySlot strategy = current.strategies().find(id);
            if (strategy != null && strategy.state() == StrategyState.FAULTED) {
                log.warn("strategy {} is still FAULTED, cause {}", strategy.name(), fault(strategy));
            }
        }
        for (SyntheticOrder order = current.orders().firstOpen();
                order != null;
                order = current.orders().after(order)) {
            if (order.attempt().state() == OrderState.IN_DOUBT) {
                ordersInDoubt.add(order.orderId());
                log.warn(
                        "order {} is still IN_DOUBT on {}",
                        order.orderId(),
                        names.shard(order.shard().shardId()));
            }
        }
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        final EngineState current = state;
        if (sessionId == EVENT && current != null) {
            switch (header.wrap(buffer, offset).templateId()) {
                case TradingStateChangedDecoder.TEMPLATE_ID ->
                    onTradingState(current, tradingState.wrapAndApplyHeader(buffer, offset, header));
                case AttemptChangedDecoder.TEMPLATE_ID ->
                    onAttempt(current, attempt.wrapAndApplyHeader(buffer, offset, header));
                case AnomalyDecoder.TEMPLATE_ID -> onAnomaly(current, buffer, offset);
                case DifferenceFoundDecoder.TEMPLATE_ID -> onDifference(current, buffer, offset);
                case MarketOriginChangedDecoder.TEMPLATE_ID, EnvironmentChangedDecoder.TEMPLATE_ID -> {
                    log.info("{}", text(current, buffer, offset));
                    reviewPrices(current);
                }
                default -> {} // routine
            }
        }
        next.onOutput(sessionId, buffer, offset, length);
    }

    private void onTradingState(EngineState current, TradingStateChangedDecoder event) {
        final String scope = new Names(current).scope(event.scopeKind().name(), event.scopeId());
        if (event.state() == io.lockstep.codecs.outbox.TradingState.ACTIVE) {
            differences.clear();
            log.info("trading ACTIVE on {}", scope);
        } else {
            log.warn(
                    "trading {} on {}, cause {}. {}",
                    event.state(),
                    scope,
                    event.cause(),
                    runbook(event.cause().name()));
        }
    }

    private static String runbook(String cause) {
        final boolean isRecovery =
                cause.equals(StateCause.LOG_LOSS.name()) || cause.equals(StateCause.SEND_JOURNAL_LOSS.name());
        return isRecovery ? "See ops/docs/operations/backup.md#resume-trading" : RUNBOOK;
    }

    private void reviewPrices(EngineState current) {
        for (int id = 0; id < current.shards().end(); id++) {
            final Shard shard = current.shards().find(id);
            if (shard == null || !shard.lacksLivePrices()) {
                shardsWithoutLivePrices.remove(id);
            } else if (shardsWithoutLivePrices.put(id, shard.book().origin())
                    != shard.book().origin()) {
                log.warn(
                        "trading REDUCING on {}, cause PRICES_NOT_LIVE (origin {}). {}",
                        new Names(current).shard(id),
                        shard.book().origin(),
                        RUNBOOK);
            }
        }
    }

    private void onAttempt(EngineState current, AttemptChangedDecoder event) {
        final boolean isInDoubt = event.state() == io.lockstep.codecs.outbox.OrderState.IN_DOUBT;
        if (isInDoubt && ordersInDoubt.add(event.orderId())) {
            final boolean isLeased =
                    current.shards().get(event.shardId()).account().isLeased();
            log.warn(
                    "order {} IN_DOUBT on {}, cause {}",
                    event.orderId(),
                    new Names(current).shard(event.shardId()),
                    isLeased
                            ? "no definite response from the venue"
                            : "the gateway's lease ended before it reported a result");
        } else if (!isInDoubt && ordersInDoubt.remove(event.orderId())) {
            log.info("order {} is no longer in doubt: {}", event.orderId(), event.state());
        }
    }

    private void onAnomaly(EngineState current, DirectBuffer buffer, int offset) {
        anomaly.wrapAndApplyHeader(buffer, offset, header);
        final StrategySlot strategy = anomaly.kind() == AnomalyKind.STRATEGY_FAULT
                ? current.strategies().find((int) anomaly.first())
                : null;
        if (strategy == null) {
            log.warn("{}", text(current, buffer, offset));
        } else {
            log.warn(
                    "strategy {} FAULTED on {}, cause {}",
                    strategy.name(),
                    new Names(current).shard(anomaly.shardId()),
                    fault(strategy));
        }
    }

    private void onDifference(EngineState current, DirectBuffer buffer, int offset) {
        difference.wrapAndApplyHeader(buffer, offset, header);
        final long units = difference.venueUnits() - difference.ledgerUnits();
        final Long before =
                differences.put(List.of(difference.accountId(), difference.shardId(), difference.assetId()), units);
        if (before == null || before != units) {
            log.warn("ledger {}", text(current, buffer, offset));
        }
    }

    private static String text(EngineState current, DirectBuffer buffer, int offset) {
        return new OutputText(new Names(current)).of(buffer, offset).text();
    }

    /** Calls no method of an exception class from a strategy's jar, because that code could change the strategy's state. */
    private static String fault(StrategySlot strategy) {
        final RuntimeException thrown = strategy.lastFault();
        if (thrown == null) {
            return EngineSample.UNKNOWN_CAUSE;
        } else if (thrown instanceof BotFault) {
            return String.valueOf(thrown.getMessage());
        }
        final ClassLoader loader = thrown.getClass().getClassLoader();
        if (loader != null && !loader.equals(AlertLog.class.getClassLoader())) {
            return thrown.getClass().getName();
        }
        final StackTraceElement[] stack = thrown.getStackTrace();
        final String location = strategy.faultLocation();
        return (thrown + (stack.length == 0 || !location.isEmpty() ? location : " at " + stack[0]))
                .replaceAll("\\p{Cntrl}", " ");
    }
}
