package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.codecs.log.LeverageRequestedDecoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ScopeRetiredDecoder;
import io.lockstep.codecs.log.StrategyParameterSetDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.simulation.harm.ApiView;
import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.harm.PnlWatch;
import io.lockstep.simulation.harm.Step;
import io.lockstep.simulation.harm.VenueFills;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.SimulatedStrategies;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.headline.Headline;
import io.lockstep.statemachine.headline.Obstacles;
import io.lockstep.statemachine.headline.ShardWarning;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Checks {@link Checker#ENTERED}. */
final class EntryWatch {
    /** Reasons for which an entry of any size and price is rejected. */
    private static final Set<RejectReason> OBSTACLES = EnumSet.of(
            RejectReason.HALTED,
            RejectReason.NO_LIMITS,
            RejectReason.NO_GATEWAY,
            RejectReason.SHARD_IN_DOUBT,
            RejectReason.STALE_BOOK,
            RejectReason.INSTRUMENT_CLOSED,
            RejectReason.STALE_VALUATION,
            RejectReason.PRICES_NOT_LIVE,
            RejectReason.MARGIN_UNKNOWN,
            RejectReason.NO_BUDGET,
            RejectReason.UNOWNED_POSITION,
            RejectReason.SHARED_BACKSTOP,
            RejectReason.DELISTING,
            RejectReason.LEVERAGE_PENDING,
            RejectReason.LEVERAGE_DIFFERS,
            RejectReason.LEVERAGE_LIMIT,
            RejectReason.RETIRED);

    private final World world;
    private final ClusterObserver observer;
    private final VenueFills fills;
    private final PnlWatch pnl;
    private final Map<Integer, Long> requestedLeverage = new HashMap<>();

    /** Where an operator has withdrawn the strategies' requests. The operator's own requests are all higher, and replace none. */
    private final Set<Integer> overriddenInstruments = new HashSet<>();

    private long hookResponses;
    private long firstCheckedOrderId;

    EntryWatch(World world, ClusterObserver observer, VenueFills fills, PnlWatch pnl) {
        this.world = world;
        this.observer = observer;
        this.fills = fills;
        this.pnl = pnl;
    }

    void onStep(Step step) {
        step.onInput(new StrategyParameterSetDecoder(), set -> {
            if (set.parameter().equals(SimulatedStrategies.LEVERAGE)) {
                requestedLeverage.put(set.strategyId(), set.value());
            }
        });
        step.onInput(
                new BotDecisionDecoder(),
                decision -> decision.intents().forEach(intent -> {
                    if (intent.kind() == IntentKind.LEVERAGE) {
                        requestedLeverage.put(Traders.BOT, intent.value());
                    }
                }));
        step.onInput(
                new ScopeRetiredDecoder(),
                retired -> requestedLeverage
                        .keySet()
                        .removeIf(id -> retired.scopeKind() == Scope.STRATEGY && retired.scopeId() == id));
        if (!step.isChecked()) {
            firstCheckedOrderId = step.state().orders().nextOrderId();
        } else {
            step.onOutputs(new ProposalRejectedDecoder(), rejection -> checkRejection(rejection, step));
            step.onOutputs(new FillAppliedDecoder(), fill -> checkLeverage(fill, step.state()));
            step.onOutputs(
                    new OrderChangedDecoder(),
                    order -> hookResponses += order.strategyId() == Traders.HOOK && order.attempt() > 0 ? 1 : 0);
        }
    }

    /** Also for a request that waits for its approval. */
    void onOperatorLeverage(LeverageRequestedDecoder request) {
        if (request.leverage() == 0) {
            overriddenInstruments.add(world.market().instrument(request.shardId()));
        }
    }

    private void checkRejection(ProposalRejectedDecoder rejection, Step step) {
        final EngineState state = step.state();
        // The headline is read after the step, in which another owner's order may have made way.
        final boolean hasOrderEnded = step.output(
                        new OrderChangedDecoder(), each -> state.orders().findOpen(each.orderId()) == null)
                .isPresent();
        hookResponses += rejection.strategyId() == Traders.HOOK ? 1 : 0;
        if (OBSTACLES.contains(rejection.reason()) && !hasOrderEnded && canTrade(rejection.strategyId(), state)) {
            observer.onViolation(
                    Checker.ENTERED,
                    new Owner(rejection.shardId(), rejection.strategyId()) + " \"can trade\", but gets "
                            + rejection.reason());
        } else if (rejection.reason() == RejectReason.STALE_VALUATION
                && IntStream.range(0, TradedWorld.SHARDS)
                        .mapToObj(state.shards()::get)
                        .allMatch(each -> IdleShards.isDormant(each)
                                || !Protection.hasStalePrices(
                                        each, state.clock().nowNs()))) {
            observer.onViolation(
                    Checker.ENTERED,
                    new Owner(rejection.shardId(), rejection.strategyId())
                            + " gets STALE_VALUATION for a retired pair");
        }
    }

    private void checkLeverage(FillAppliedDecoder fill, EngineState state) {
        final SyntheticOrder order = state.orders().find(fill.orderId());
        if (order == null
                || order.orderId() < firstCheckedOrderId
                || order.isBackstop()
                || order.role().reduces()
                || TradedWorld.isSpot(fill.shardId())
                || overriddenInstruments.contains(world.market().instrument(fill.shardId()))) {
            return;
        }
        final Long requested = requestedLeverage.get(order.strategyId());
        final int leverage = fills.of(fill).leverage();
        if (requested != null
                && requested != leverage
                && order.side().sign() * pnl.units(Owner.of(order)) > 0
                && new ShardWarning.Finder(state)
                        .of(order.shard())
                        .noneMatch(ShardWarning.INHERITED_LEVERAGE::equals)) {
            observer.onViolation(
                    Checker.ENTERED,
                    Owner.of(order) + " has requested leverage " + requested + ", but order " + order.orderId()
                            + " enters at " + leverage);
        }
    }

    /** In a healed cell, a signal for a flat shard must lead to an attempt, or to a rejection that depends on the order. */
    void probe(int shardId) throws IOException {
        world.pass(2 * VirtualTime.SECOND); // an earlier signal can be dated that far ahead
        final Owner hook = new Owner(shardId, Traders.HOOK);
        if (canTrade(Traders.HOOK, world.engine())
                && new ApiView(world.engine()).trades(Traders.HOOK, shardId)
                && hook.lots(world.engine()) == 0) {
            final long responses = hookResponses;
            observer.onAction(new RandomSignals(world).enter(shardId));
            for (int seconds = 0; seconds < 10 && hookResponses == responses; seconds++) {
                world.pass(VirtualTime.SECOND);
            }
            if (hookResponses == responses && canTrade(Traders.HOOK, world.engine())) {
                observer.onViolation(Checker.ENTERED, hook + " \"can trade\", but does not enter");
            }
        }
    }

    private static boolean canTrade(int strategyId, EngineState state) {
        final StrategySlot slot = state.strategies().find(strategyId);
        return slot != null
                && Headline.of(Headline.environment(state), Obstacles.of(state), Set.of()).strategies().stream()
                        .anyMatch(each -> each.name().equals(slot.name()) && each.canTrade() == Headline.Verdict.YES);
    }
}
