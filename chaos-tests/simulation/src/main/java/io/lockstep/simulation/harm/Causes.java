package io.lockstep.simulation.harm;

import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.OrderState;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingStateChangedDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ModelledVenue;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.NotSentCause;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.headline.HedgeFigures;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether the cause that a {@link Notice} names is true. A cause that is not listed here never is. */
final class Causes {
    /** Covers the longest delay of a retry. */
    private static final long FAILURE_MEMORY_NS = 12 * VirtualTime.SECOND;

    /** A portfolio repeats a close that the engine has rejected within this time. */
    private static final long REJECTION_MEMORY_NS = 65 * VirtualTime.SECOND;

    /** A hedged position's retries are up to this many times its setting apart. */
    private static final long MAX_RETRY_FACTOR = 16;

    private static final Set<String> FAULTS = Set.of(
            "NO_GATEWAY",
            "GATEWAY_BLOCKED",
            "GATEWAY_FAILOVER",
            "GATEWAY_NOT_TRADING",
            "VENUE_UNREACHABLE",
            "KILL_FILE",
            "LOW_DISK_SPACE",
            "SEND_DEADLINE",
            "IN_DOUBT",
            "NO_PRICES",
            "STALE_BOOK",
            "STALE_PRICES");

    /** These repeat a command or a request of the user, which other checks follow. */
    private static final Set<String> REQUESTS = Set.of(
            "CANCELLED",
            "SUSPENDED",
            "STOPPED",
            "PAUSED",
            "EXITING",
            "FAULTED",
            "BOT_OFFLINE",
            "BOT_CATCHING_UP",
            "LEVERAGE",
            "LEVERAGE_DIFFERS",
            "SHARED_LEVERAGE",
            "SHARED_BACKSTOP",
            "SELF_TRADE",
            "QUANTITY_BELOW_MINIMUM",
            "NOTIONAL_BELOW_MINIMUM");

    private final Evidence evidence;

    /** By shard, when an order was last rejected, not sent, or ended by the venue. */
    private final Map<Integer, Long> failedNs = new HashMap<>();

    /** When the engine last rejected an order. */
    private final Map<Owner, Long> rejectedNs = new HashMap<>();

    private final Set<Integer> troubledShards = new HashSet<>();
    private Map<Long, Long> unansweredSinceNs = new HashMap<>();

    /** By shard and id, when a request for leverage was first seen. */
    private final Map<List<Long>, Long> requestedNs = new HashMap<>();

    private boolean hasLostRecords;

    Causes(Evidence evidence) {
        this.evidence = evidence;
    }

    void onStep(Step step) {
        step.onOutputs(new AttemptChangedDecoder(), attempt -> {
            final boolean isUnasked = attempt.state() == OrderState.CANCELLED
                    && attempt.cancelRequest() == io.lockstep.codecs.outbox.RequestState.NONE;
            if (attempt.state() == OrderState.REJECTED
                    || attempt.state() == OrderState.EXPIRED
                    || attempt.state() == OrderState.NOT_SENT
                    || isUnasked) {
                failedNs.put(attempt.shardId(), evidence.nowNs());
            }
        });
        step.onOutputs(
                new ProposalRejectedDecoder(),
                each -> rejectedNs.put(new Owner(each.shardId(), each.strategyId()), evidence.nowNs()));
        evidence.markets().all().stream()
                .map(TradedMarket::id)
                .filter(evidence.world().troubles()::affects)
                .forEach(troubledShards::add);
        step.onOutputs(new TradingStateChangedDecoder(), change -> {
            if (change.cause() == StateCause.DIFFERENCE && troubledShards.isEmpty() && step.isChecked()) {
                evidence.fail(Checker.ALERTED, "trading halts for a difference from the venue, without any fault");
            }
        });
        hasLostRecords |= step.state().scopes().total().isRecovering();
    }

    /** A stream that a fault has silenced stays silent until the gateway misses two fills. So the fault is back whenever an order or a cancellation lacks its outcome. */
    void review(EngineState state) {
        final Map<Long, Long> earlier = unansweredSinceNs;
        unansweredSinceNs = new HashMap<>();
        for (SyntheticOrder order : Owner.openOrders(state)) {
            if ((order.terms().isImmediate() || order.goal() != SyntheticOrder.Goal.FILL)
                    && order.attempt().liveLots() > 0
                    && troubledShards.contains(order.shard().shardId())) {
                final long sinceNs = earlier.getOrDefault(order.orderId(), evidence.nowNs());
                unansweredSinceNs.put(order.orderId(), sinceNs);
                if (evidence.nowNs() - sinceNs > VirtualTime.SECOND) {
                    evidence.world()
                            .troubles()
                            .begin(List.of(evidence.market(Owner.of(order))))
                            .run();
                }
            }
        }
    }

    boolean isTroubled(Owner owner) {
        return evidence.world().troubles().affects(owner.shardId());
    }

    /** Whether a fault or the venue has recently kept an order from trading. */
    boolean ordersFail(Owner owner) {
        return isTroubled(owner) || evidence.nowNs() - failedNs.getOrDefault(owner.shardId(), 0L) < FAILURE_MEMORY_NS;
    }

    static boolean isRestricted(Owner owner, EngineState state) {
        return Stream.of(state.scopes().of(owner.shard(state), owner.strategyId()))
                .anyMatch(each -> each.state() != TradingState.ACTIVE);
    }

    boolean isTrue(Notice notice, EngineState state) {
        final Owner owner = notice.position();
        return switch (notice.cause()) {
            case "LEVERAGE_PENDING" -> isTroubled(owner) || awaitsSameRequest(owner.shard(state));
            case "VENUE_RATE_LIMIT" -> // the cell's own orders can use it up, which the gateway then reports
                isTroubled(owner)
                        || NotSentCause.of(owner.shard(state).account().notSentCode())
                                        .reason()
                                == RejectReason.VENUE_RATE_LIMIT;
            case "STALE_VALUATION" -> evidence.world().troubles().affectsAny();
            case "NO_FILL" -> owner.trade(state).stream().anyMatch(this::ordersFail);
            case "REFUSED" ->
                ordersFail(owner) || evidence.nowNs() - rejectedNs.getOrDefault(owner, 0L) < REJECTION_MEMORY_NS;
            case "ORDERS_FAIL" -> ordersFail(owner) || awaitsRetry(owner, state);
            case "FAILED_HEDGES", "HEDGE_PAUSED" ->
                owner.trade(state).stream()
                        .map(Owner::shardId)
                        .anyMatch(id -> troubledShards.contains(id) || failedNs.containsKey(id));
            case "BLOCKED" ->
                ordersFail(owner)
                        || owner.orders(state).anyMatch(each -> each.terms().type() == OrderType.STOP_LIMIT);
            case "SHARD_IN_DOUBT" -> // its text includes a position that the venue has yet to confirm after a restore
                isTroubled(owner)
                        || (hasLostRecords
                                && state.recovery()
                                        .awaitsComparison(
                                                owner.shard(state).account().accountId()));
            case "RESTORE", "RECOVERY", "UNOWNED", "UNOWNED_POSITION" -> hasLostRecords;
            case "KILLED",
                    "HALTED",
                    "REDUCING",
                    "REDUCE_ONLY",
                    "RESTRICTED",
                    "DIFFERENCE",
                    "DRAWDOWN",
                    "DAILY_LOSS",
                    "DAILY_LOSS_UNTIL_MIDNIGHT" -> isRestricted(owner, state) || isTroubled(owner);

            case "BELOW_MINIMUM", "REST" ->
                Math.abs(evidence.lots(owner)) < 2 * evidence.minLots(owner)
                        || owner.orders(state).anyMatch(each -> each.leavesLots() < 2 * evidence.minLots(owner));
            case "BALANCE", "MARGIN", "LIQUIDATION_DISTANCE" -> lacksFunds(owner, state);
            default ->
                FAULTS.contains(notice.cause())
                        ? isTroubled(owner)
                        : REQUESTS.contains(notice.cause()) || hasLimit(owner, state, limitOf(notice.cause()));
        };
    }

    private boolean awaitsRetry(Owner owner, EngineState state) {
        final HedgedPosition hedge = owner.hedge(state);
        return hedge != null
                && evidence.nowNs() - failedNs.getOrDefault(owner.shardId(), 0L)
                        < FAILURE_MEMORY_NS + MAX_RETRY_FACTOR * hedge.get(HedgeSetting.RETRY_NS);
    }

    /** If the cell keeps replacing its own request, the venue is not the cause. */
    private boolean awaitsSameRequest(Shard shard) {
        final long id = shard.leverageRequest().id();
        return shard.leverageRequest().isPending()
                && evidence.nowNs()
                                - requestedNs.computeIfAbsent(
                                        List.of((long) shard.shardId(), id), _ -> evidence.nowNs())
                        > VirtualTime.SECOND;
    }

    private static @Nullable RiskLimit limitOf(String cause) {
        return switch (cause) {
            case "QUANTITY_ABOVE_MAXIMUM" -> RiskLimit.MAX_ORDER_LOTS;
            case "NOTIONAL_ABOVE_MAXIMUM" -> RiskLimit.MAX_ORDER_NOTIONAL_UNITS;
            case "POSITION_LIMIT" -> RiskLimit.MAX_POSITION_LOTS;
            case "PRICE_COLLAR" -> RiskLimit.PRICE_COLLAR_PPM;
            case "ORDER_RATE" -> RiskLimit.ORDERS_PER_WINDOW;
            case "CANCEL_RATE" -> RiskLimit.CANCELS_PER_WINDOW;
            case "OPEN_ORDERS" -> RiskLimit.OPEN_ORDERS;
            case "DUPLICATE_ORDER" -> RiskLimit.DUPLICATE_WINDOW_NS;
            case "GROSS_EXPOSURE" -> RiskLimit.GROSS_EXPOSURE_UNITS;
            case "NET_EXPOSURE" -> RiskLimit.NET_EXPOSURE_UNITS;
            case "FUNDS" -> RiskLimit.FUNDS_UNITS;
            case "NO_BUDGET", "FIRM_EXPOSURE", "FIRM_LOSS" -> RiskLimit.BUDGET_LIFETIME_NS;
            case "LEVERAGE_LIMIT" -> RiskLimit.MAX_LEVERAGE;
            default -> null;
        };
    }

    private static boolean hasLimit(Owner owner, EngineState state, @Nullable RiskLimit limit) {
        return limit != null
                && limit.tightestOf(state.scopes().of(owner.shard(state), owner.strategyId())) != RiskLimit.NONE;
    }

    /** Whether the account's free USDT, by the venue's ledger, could not pay for twice its planned trades in full. Isolated margin is always tight, and spot cannot sell what it lacks. */
    private boolean lacksFunds(Owner owner, EngineState state) {
        final TradedMarket market = evidence.market(owner);
        final ModelledVenue venue = evidence.world().venue(market);
        final HedgedPosition hedge = owner.hedge(state);
        if (hedge == null
                || hedge.hedgesFills()
                || isTroubled(owner)
                || evidence.world().troubles().hasUnreadTransfer(owner.shardId())
                || (market.isSpot() && evidence.imbalanceLots(hedge) > Math.max(0, evidence.lots(owner)))) {
            return true;
        }
        final long neededUnits =
                valueUnits(owner, evidence.imbalanceLots(hedge)) + plannedUnits(market.accountId(), state);
        final long heldUnits = evidence.markets().ofAccount(market.accountId()).stream()
                .mapToLong(each -> each.valueUnits(
                        evidence.world().market().bidTicks(each.id()),
                        Math.abs(
                                venue.account(each).holding(venue.listing(each)).positionLots())))
                .sum();
        return venue.freeUnits(market) < 2 * neededUnits + (market.isSpot() ? 0 : heldUnits)
                || owner.shard(state).marginMode() == MarginMode.ISOLATED
                || hasLimit(owner, state, RiskLimit.MARGIN_USE_PPM)
                || hasLimit(owner, state, RiskLimit.LIQUIDATION_DISTANCE_PPM);
    }

    /** The value of the hedged targets and open orders that draw on an account, or whose hedges will. */
    private long plannedUnits(int accountId, EngineState state) {
        final Predicate<Owner> usesAccount = owner ->
                owner.trade(state).stream().anyMatch(leg -> evidence.market(leg).accountId() == accountId);
        long units = 0;
        for (HedgedPosition position : HedgeFigures.positions(state)) {
            final Owner first = Owner.of(position, position.first());
            units += usesAccount.test(first) ? valueUnits(first, position.targetLots()) : 0;
        }
        for (SyntheticOrder order : Owner.openOrders(state)) {
            final Owner owner = Owner.of(order);
            units += !order.role().isExit() && usesAccount.test(owner) ? valueUnits(owner, order.leavesLots()) : 0;
        }
        return units;
    }

    private long valueUnits(Owner owner, long lots) {
        return evidence.market(owner).valueUnits(evidence.ticks(owner), Math.abs(lots));
    }
}
