package io.lockstep.simulation.harm;

import io.lockstep.codecs.log.AmendOrderDecoder;
import io.lockstep.codecs.log.CancelAllDecoder;
import io.lockstep.codecs.log.CancelEntriesDecoder;
import io.lockstep.codecs.log.CancelOrderDecoder;
import io.lockstep.codecs.log.PairsSelectedDecoder;
import io.lockstep.codecs.log.PortfolioDefinedDecoder;
import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.log.RiskLimitSetDecoder;
import io.lockstep.codecs.log.RiskLimitsSetDecoder;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.StrategyDefinedDecoder;
import io.lockstep.codecs.log.TradeCloseRequestedDecoder;
import io.lockstep.codecs.log.TradeStopSetDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.headline.HedgeFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** When something other than its owner's requests last acted on each position: an operator, an exit, a limit, the exchange or the margin guard. */
final class Disturbances {
    private final Evidence evidence;
    private final Map<Owner, Long> lastNs = new HashMap<>();
    private final Set<Long> stops = new HashSet<>();

    Disturbances(Evidence evidence) {
        this.evidence = evidence;
    }

    void onStep(Step step) {
        final EngineState state = step.state();
        final Predicate<Owner> isCommanded = commanded(step);
        final Optional<SyntheticOrder> filled = Evidence.filledOrder(step);
        for (Owner owner : evidence.pnl().owners()) {
            final boolean isOwnFill = filled.filter(
                            each -> Owner.of(each).equals(owner) && isAsRequested(each, owner.hedge(state)))
                    .isPresent();
            final StrategySlot slot = state.strategies().find(owner.strategyId());
            if (isCommanded.test(owner)
                    || (evidence.pnl().change(owner) != 0 && !isOwnFill)
                    || (slot != null && slot.state() != StrategyState.RUNNING)
                    || (evidence.pnl().units(owner) != 0 && isClosing(owner, state))
                    || (slot != null && Causes.isRestricted(owner, state))) {
                note(owner, state);
            }
        }
        step.onOutputs(
                new OrderChangedDecoder(), changed -> onOrder(state.orders().find(changed.orderId()), state));
    }

    /** Another owner's new stop can take the only backstop of a second leg, after the slice that needs it has been sent. */
    private void onOrder(@Nullable SyntheticOrder order, EngineState state) {
        if (order != null && order.isStop() && stops.add(order.orderId())) {
            HedgeFigures.positions(state).stream()
                    .filter(each -> each.second().shard() == order.shard()
                            && !each.isFlat()
                            && OwnerStops.areBackstopsTaken(state.scopes(), order.shard(), each.ownerId()))
                    .forEach(each -> note(Owner.of(each, each.first()), state));
        }
    }

    /** An owner's own order on a leg that the engine trades is a reduction from outside, too. */
    private static boolean isAsRequested(SyntheticOrder order, @Nullable HedgedPosition hedge) {
        return !order.role().isExit()
                && !order.isBackstop()
                && (hedge == null
                        || order.hedgeRole() != HedgeRole.NONE
                        || (hedge.hedgesFills() && hedge.first().shard() == order.shard()));
    }

    void note(Owner owner, EngineState state) {
        owner.trade(state).forEach(each -> lastNs.put(each, evidence.nowNs()));
    }

    boolean existsSince(Owner owner, long timeNs) {
        return lastNs.getOrDefault(owner, 0L) >= timeNs;
    }

    /** Whether a stop, a take-profit at market or a close has begun to close the position. */
    static boolean isClosing(Owner owner, EngineState state) {
        final PortfolioLeg leg = owner.shard(state).owners().find(owner.strategyId());
        return (leg != null && leg.target().isClosingOut())
                || owner.orders(state).anyMatch(Disturbances::isDueExit);
    }

    static boolean isDueExit(SyntheticOrder order) {
        return order.role().isExit()
                && order.isTriggered()
                && order.terms().type() != OrderType.LIMIT
                && order.terms().type() != OrderType.TAKE_PROFIT_LIMIT;
    }

    /** The positions whose stops an operator's input may remove or move. */
    Predicate<Owner> stopsChanged(Step step) {
        final List<Predicate<Owner>> all = new ArrayList<>();
        step.onInput(
                new CancelAllDecoder(),
                m -> all.add(each -> each.isIn(m.scopeKind(), m.scopeId(), evidence.markets())));
        step.onInput(new TradeStopSetDecoder(), m -> all.add(each -> each.shardId() == m.shardId()));
        step.onInput(new PositionAssignedDecoder(), m -> all.add(each -> each.shardId() == m.shardId()));
        step.onInput(new CancelOrderDecoder(), m -> all.add(owns(m.orderId(), step)));
        step.onInput(new AmendOrderDecoder(), m -> all.add(owns(m.orderId(), step)));
        return anyOf(all);
    }

    private Predicate<Owner> commanded(Step step) {
        final List<Predicate<Owner>> all = new ArrayList<>(List.of(stopsChanged(step)));
        step.onInput(
                new CancelEntriesDecoder(),
                m -> all.add(each -> each.isIn(m.scopeKind(), m.scopeId(), evidence.markets())));
        step.onInput(new TradeCloseRequestedDecoder(), m -> all.add(each -> each.shardId() == m.shardId()));
        all.add(each -> step.output(
                        new OrderChangedDecoder(),
                        m -> m.strategyId() == SyntheticOrder.NO_STRATEGY && m.shardId() == each.shardId())
                .isPresent());
        step.onInput(new StrategyCommandDecoder(), m -> all.add(each -> each.strategyId() == m.strategyId()));
        step.onInput(new StrategyDefinedDecoder(), m -> all.add(each -> each.strategyId() == m.strategyId()));
        step.onInput(new PortfolioDefinedDecoder(), m -> all.add(each -> each.strategyId() == m.strategyId()));
        step.onInput(new PairsSelectedDecoder(), m -> all.add(each -> each.strategyId() == m.strategyId()));
        step.onInput(
                new RiskLimitSetDecoder(),
                m -> all.add(each -> each.isIn(m.scopeKind(), m.scopeId(), evidence.markets())));
        step.onInput(new RiskLimitsSetDecoder(), m -> all.add(each -> each.shardId() == m.shardId()));
        return anyOf(all);
    }

    private static Predicate<Owner> owns(long orderId, Step step) {
        final SyntheticOrder order = step.state().orders().find(orderId);
        return each -> order != null && each.equals(new Owner(order.shard().shardId(), order.ownerId()));
    }

    private static Predicate<Owner> anyOf(List<Predicate<Owner>> all) {
        return all.stream().reduce(_ -> false, Predicate::or);
    }
}
