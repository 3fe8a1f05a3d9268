package io.lockstep.simulation.harm;

import io.lockstep.codecs.log.AmendOrderDecoder;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.StrategyParameterSetDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.simulation.programs.Decision;
import io.lockstep.simulation.programs.Intent;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Programs;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turnover is bounded by what the owner asked for. The engine trades a slice back, or keeps sending orders in vain, only for a cause. */
final class TurnoverWatch {
    /** No world's accounts hold more, in 10^-8 USDT. */
    private static final long MAX_EQUITY_UNITS = 12_000 * 100_000_000L;

    /** Three failed hedges pause a position. */
    private static final int MAX_FAILED_HEDGES = 3;

    private static final int MAX_IDLE_ORDERS = 25;
    private static final long CAUSE_NS = 15 * VirtualTime.SECOND;

    private final Evidence evidence;
    private final Causes causes;
    private final Disturbances disturbances;

    /** The largest position that the owner's requests can add up to. */
    private final Map<Owner, Long> askedLots = new HashMap<>();

    private final Map<Owner, Long> requestedNs = new HashMap<>();
    private final Map<Owner, Integer> failedHedges = new HashMap<>();

    /** The engine's orders since the last fill or cause. */
    private final Map<Owner, Set<Long>> idleOrders = new HashMap<>();

    /** By order, the price of its last attempt. */
    private final Map<Long, Long> placedTicks = new HashMap<>();

    TurnoverWatch(Evidence evidence, Causes causes, Disturbances disturbances) {
        this.evidence = evidence;
        this.causes = causes;
        this.disturbances = disturbances;
    }

    /** Orders whose requests the log has lost can still fill. */
    void inherit(TurnoverWatch earlier) {
        askedLots.putAll(earlier.askedLots);
    }

    void onDecision(Decision decision, EngineState state) {
        for (Intent intent : decision.isRepeated() ? List.<Intent>of() : decision.intents()) {
            final Owner owner = new Owner(intent.shardId(), decision.ownerId());
            final long lots = Math.abs(intent.value());
            switch (intent.kind()) {
                case TARGET_LOTS, RESIZE, HEDGE_TARGET -> askedLots.merge(owner, lots, Math::max);
                case TARGET_WEIGHT ->
                    askedLots.merge(
                            owner,
                            MAX_EQUITY_UNITS
                                    / evidence.market(owner).valueUnits(evidence.ticks(owner), 1)
                                    * lots
                                    / 1_000_000_000,
                            Math::max);
                case BUY_LIMIT, SELL_LIMIT ->
                    askedLots.put(
                            owner, Math.max(askedLots.getOrDefault(owner, 0L), Math.abs(evidence.lots(owner))) + lots);
                default -> {}
            }
            owner.trade(state).forEach(each -> requestedNs.put(each, evidence.nowNs()));
            final HedgedPosition hedge = owner.hedge(state);
            if (intent.hedges()
                    && hedge != null
                    && Math.abs(evidence.imbalanceLots(hedge)) > evidence.toleratedLots(hedge)) {
                disturbances.note(owner, state); // it adopts legs that do not match
            }
        }
    }

    void onStep(Step step) {
        final EngineState state = step.state();
        step.onInput(new StrategyParameterSetDecoder(), set -> {
            final StrategySlot slot = state.strategies().find(set.strategyId());
            if (slot != null
                    && set.strategyId() == Programs.PAIR
                    && set.parameter().equals("targetLots")) {
                onDecision(
                        new Decision(
                                Programs.PAIR,
                                List.of(new Intent(
                                        IntentKind.TARGET_LOTS,
                                        slot.shards().get(0).shardId(),
                                        set.value())),
                                false),
                        state);
            }
        });
        step.onInput(
                new AmendOrderDecoder(),
                amend -> Optional.ofNullable(state.orders().find(amend.orderId()))
                        .ifPresent(order ->
                                askedLots.merge(Owner.of(order), Math.max(0, amend.quantityLots()), Long::sum)));
        step.onInput(
                new StrategyCommandDecoder(),
                command -> failedHedges.keySet().removeIf(each -> each.strategyId() == command.strategyId()));
        final Optional<SyntheticOrder> filled = Evidence.filledOrder(step);
        for (Owner owner : evidence.pnl().owners()) {
            if (evidence.pnl().change(owner) != 0 && owner.strategyId() >= Programs.FIRST && !owner.isOperator()) {
                idleOrders.remove(owner);
                if (step.isChecked()
                        && filled.filter(each -> Owner.of(each).equals(owner)).isPresent()) {
                    checkFill(owner, filled.orElseThrow(), state);
                    step.onOutputs(
                            new FillAppliedDecoder(),
                            fill -> count(
                                    owner,
                                    filled.orElseThrow(),
                                    evidence.fills().of(fill),
                                    state));
                } else {
                    askedLots.merge(
                            owner,
                            Math.abs(evidence.pnl().change(owner))
                                            / evidence.market(owner).unitsPerLot()
                                    + 1,
                            Long::sum);
                }
            }
        }
        step.onOutputs(new PlaceOrderDecoder(), place -> {
            final Long earlierTicks = placedTicks.put(place.orderId(), place.priceTicks());
            final boolean followsMarket = earlierTicks != null && earlierTicks != place.priceTicks();
            if (!followsMarket) {
                checkOrder(state.orders().find(place.orderId()), step);
            }
        });
    }

    private void count(Owner owner, SyntheticOrder order, VenueFills.Fill fill, EngineState state) {
        final HedgedPosition position = owner.hedge(state);
        if (position == null || order.shard() != position.first().shard()) {
            return;
        } else if (order.hedgeRole() != HedgeRole.HEDGE) {
            evidence.hedgeResults().onSlice(owner, fill);
        } else if (position.failures() > 0) {
            evidence.hedgeResults()
                    .onTradedBack(owner, evidence.market(owner), order.side().sign(), fill, !position.isImbalanced());
        }
    }

    private void checkFill(Owner owner, SyntheticOrder order, EngineState state) {
        final HedgedPosition position = owner.hedge(state);
        final long slackLots = position == null ? evidence.minLots(owner) : 2 * evidence.toleratedLots(position);
        final long maxLots = owner.trade(state).stream()
                .mapToLong(each -> askedLots.getOrDefault(each, 0L))
                .max()
                .orElseThrow();
        askedLots.put(
                owner, maxLots); // a leg keeps what the other has asked for, also after the hedged position has ended
        if (order.side().sign() * evidence.lots(owner) > maxLots + slackLots) {
            evidence.fail(
                    Checker.BOUNDED,
                    owner + " has grown to " + evidence.lots(owner) + " lots, but has asked for " + maxLots);
        }
        if (position != null && order.hedgeRole() == HedgeRole.HEDGE) {
            checkHedge(position, owner, order, state);
        }
    }

    private void checkHedge(HedgedPosition position, Owner owner, SyntheticOrder order, EngineState state) {
        final long afterLots = evidence.imbalanceLots(position);
        final long beforeLots = afterLots
                - evidence.pnl().change(owner) / evidence.market(owner).unitsPerLot();
        final long toleratedLots = evidence.toleratedLots(position);
        if (disturbances.existsSince(owner, evidence.nowNs() - CAUSE_NS)) {
            return;
        } else if (order.shard() == position.second().shard()) {
            if (beforeLots * afterLots < 0
                    && Math.abs(afterLots) > 2 * toleratedLots
                    && position.first().isIdle()
                    && !owner.trade(state).stream().anyMatch(causes::isTroubled)) {
                evidence.fail(Checker.BOUNDED, owner + " has hedged a fill twice");
            }
        } else if (Math.abs(beforeLots) > toleratedLots
                && owner.trade(state).stream().noneMatch(causes::ordersFail)) {
            evidence.fail(
                    Checker.BOUNDED,
                    owner
                            + " trades a slice back, although no fault, command or order of the venue has hindered its hedge");
        } else if (Math.abs(beforeLots) > toleratedLots
                && Math.abs(afterLots) <= toleratedLots
                && failedHedges.merge(owner, 1, Integer::sum) > MAX_FAILED_HEDGES + 1) {
            evidence.fail(Checker.BOUNDED, owner + " keeps trading slices back without a pause");
        }
    }

    private void checkOrder(@Nullable SyntheticOrder order, Step step) {
        if (order == null || order.hedgeRole() == HedgeRole.NONE) {
            return;
        }
        final Owner owner = Owner.of(order);
        // By time, because the parts of an order above the venue's maximum are sent together.
        final Set<Long> idle = idleOrders.computeIfAbsent(owner, _ -> new HashSet<>());
        if (owner.trade(step.state()).stream().anyMatch(causes::ordersFail)
                || requestedNs.getOrDefault(owner, 0L) >= evidence.nowNs() - VirtualTime.SECOND / 5) {
            idle.clear();
        } else if (idle.add(evidence.nowNs()) && idle.size() > MAX_IDLE_ORDERS && step.isChecked()) {
            evidence.fail(Checker.BOUNDED, owner + " keeps placing and cancelling orders");
        }
    }
}
