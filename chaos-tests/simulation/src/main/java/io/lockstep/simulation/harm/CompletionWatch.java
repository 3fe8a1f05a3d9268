package io.lockstep.simulation.harm;

import io.lockstep.codecs.log.PairsSelectedDecoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.StrategyParameterSetDecoder;
import io.lockstep.codecs.log.SubmitOrdersDecoder;
import io.lockstep.codecs.log.TradeCloseRequestedDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.simulation.programs.Decision;
import io.lockstep.simulation.programs.Intent;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.headline.HedgeFigures;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Every target, close and exit completes. */
final class CompletionWatch {
    private static final Set<Notice.Kind> ALERTS = EnumSet.complementOf(EnumSet.of(Notice.Kind.OBSTACLE));
    private static final Set<Notice.Kind> ANY_NOTICE = EnumSet.allOf(Notice.Kind.class);

    /** A portfolio's entries wait up to this long for its reductions, which may free their cash. */
    private static final long REDUCTIONS_FIRST_NS = 10 * VirtualTime.SECOND;

    private record Wanted(long lots, long sinceNs) {}

    private final Evidence evidence;
    private final Deadlines deadlines;
    private final Causes causes;
    private final Disturbances disturbances;

    /** The market targets of single positions. */
    private final Map<Owner, Wanted> targets = new LinkedHashMap<>();

    /** The positions that an operator has asked to close, with their side. */
    private final Map<Owner, Integer> closes = new LinkedHashMap<>();

    /** The strategies whose trade rules or pair lists may skip an entry. */
    private final Set<Integer> restrained = new HashSet<>();

    CompletionWatch(Evidence evidence, Deadlines deadlines, Causes causes, Disturbances disturbances) {
        this.evidence = evidence;
        this.deadlines = deadlines;
        this.causes = causes;
        this.disturbances = disturbances;
    }

    void onDecision(Decision decision, boolean isBinding, EngineState state) {
        for (Intent intent : decision.intents()) {
            final Predicate<Owner> isTouched = each -> each.strategyId() == decision.ownerId()
                    && each.trade(state).stream().anyMatch(leg -> intent.touches(leg.shardId()));
            switch (intent.kind()) {
                case STOP_LOSS, TAKE_PROFIT, TRAILING_STOP, TRAILING_ACTIVATION, TAG, LEVERAGE, HEDGE_SETTING -> {}
                case MAX_POSITIONS, COOLDOWN, PAUSE_ENTRIES -> restrained.add(decision.ownerId());
                default -> {
                    targets.keySet().removeIf(isTouched);
                    closes.keySet().removeIf(isTouched);
                }
            }
            if (intent.kind() == IntentKind.TARGET_LOTS
                    && isBinding
                    && (intent.value() == 0 || !restrained.contains(decision.ownerId()))) {
                final Owner owner = new Owner(intent.shardId(), decision.ownerId());
                if (!addsDuringWarmUp(owner, intent.value(), state)) {
                    targets.put(owner, new Wanted(intent.value(), evidence.nowNs()));
                }
            }
        }
    }

    /** The strategy API specifies that orders which add to a position are ignored until the instrument is warm. */
    private boolean addsDuringWarmUp(Owner owner, long targetLots, EngineState state) {
        final PortfolioLeg leg = owner.shard(state).owners().find(owner.strategyId());
        final long lots = evidence.lots(owner);
        return leg != null && !leg.isWarm() && (targetLots > Math.max(0, lots) || targetLots < Math.min(0, lots));
    }

    void onStep(Step step) {
        final EngineState state = step.state();
        step.onInput(new PairsSelectedDecoder(), list -> restrained.add(list.strategyId()));
        step.onOutputs(
                new ProposalRejectedDecoder(),
                rejection -> targets.computeIfPresent(
                        new Owner(rejection.shardId(), rejection.strategyId()),
                        (_, wanted) -> wanted.lots == 0 ? wanted : null));
        closes.keySet().removeIf(disturbances.stopsChanged(step));
        // A later request of the owner begins a new trade.
        step.onInput(new StrategyParameterSetDecoder(), set -> {
            if (set.parameter().equals("targetLots")) {
                closes.keySet().removeIf(each -> each.strategyId() == set.strategyId());
            }
        });
        step.onInput(
                new SubmitOrdersDecoder(),
                _ -> step.onOutputs(
                        new OrderChangedDecoder(),
                        order -> closes.remove(new Owner(order.shardId(), order.strategyId()))));
        // A close does not include what an outside trade adds later.
        step.onOutputs(
                new FillAppliedDecoder(),
                fill -> closes.entrySet()
                        .removeIf(each -> fill.orderId() == 0
                                && each.getValue() * evidence.pnl().change(each.getKey()) > 0));
        if (step.isChecked()) {
            step.onInput(new TradeCloseRequestedDecoder(), close -> {
                if (close.quantityLots() == 0 && close.fractionPpm() % 1_000_000 == 0) {
                    expectClose(new Owner(close.shardId(), close.strategyId()));
                }
            });
            step.onInput(new StrategyCommandDecoder(), command -> onCommand(command.strategyId(), command.action()));
        }
        closes.entrySet()
                .removeIf(each -> !evidence.isClosable(each.getKey(), state)
                        || each.getValue() * evidence.lots(each.getKey()) < 0);
        targets.entrySet().removeIf(each -> isOver(each.getKey(), each.getValue(), state));
    }

    private void onCommand(int strategyId, StrategyAction action) {
        if (action == StrategyAction.GRACEFUL_EXIT || action == StrategyAction.FORCE_EXIT) {
            evidence.pnl().owners().stream()
                    .filter(each -> each.strategyId() == strategyId)
                    .forEach(this::expectClose);
        } else {
            closes.keySet().removeIf(each -> each.strategyId() == strategyId);
        }
    }

    private void expectClose(Owner owner) {
        closes.put(owner, Long.signum(evidence.lots(owner)));
    }

    /** An entry is given up after a rejection, which its strategy receives, and after a minute of failures. */
    private boolean isOver(Owner owner, Wanted wanted, EngineState state) {
        if (wanted.lots == 0) {
            return !evidence.isClosable(owner, state) || disturbances.existsSince(owner, wanted.sinceNs);
        }
        return Math.abs(evidence.lots(owner) - wanted.lots) <= evidence.minLots(owner) + Math.abs(wanted.lots) / 500
                || owner.hedge(state) != null
                || causes.ordersFail(owner)
                || disturbances.existsSince(owner, wanted.sinceNs - VirtualTime.SECOND);
    }

    void review(EngineState state) {
        targets.forEach((owner, wanted) -> report(
                Checker.FINISHED, owner, "does not reach its target of " + wanted.lots + " lots", ANY_NOTICE, state));
        closes.keySet()
                .forEach(owner ->
                        report(Checker.FINISHED, owner, "is not closed after the operator's command", ALERTS, state));
        for (Owner owner : evidence.pnl().owners()) {
            if (evidence.side(owner) != 0 && owner.orders(state).anyMatch(each -> isDueStopOrClose(each, owner))) {
                report(Checker.EXITED, owner, "has a triggered stop or a close that does not finish", ALERTS, state);
            }
        }
        for (HedgedPosition position : HedgeFigures.positions(state)) {
            final Owner first = Owner.of(position, position.first());
            final StrategySlot slot = state.strategies().find(position.ownerId());
            final boolean isWorked = position.isLeaving()
                    || (slot != null && slot.state() == StrategyState.RUNNING && !position.hedgesFills());
            if (isWorked
                    && Math.abs(evidence.lots(first) - position.targetLots())
                            > 2 * evidence.toleratedLots(position) + Math.abs(position.targetLots()) / 500) {
                report(
                        Checker.FINISHED,
                        first,
                        "does not reach its hedged target",
                        position.isLeaving() ? ALERTS : ANY_NOTICE,
                        state);
            }
        }
    }

    private boolean isDueStopOrClose(SyntheticOrder order, Owner owner) {
        return Disturbances.isDueExit(order)
                && order.role() != OrderRole.TARGET
                && order.leavesLots() > order.purpose().extraLots() // otherwise it sells only unowned coins
                && order.side().sign() == -evidence.side(owner)
                && order.leavesLots() >= evidence.minLots(owner);
    }

    private boolean reducesAnotherLeg(Owner owner, EngineState state) {
        return targets.containsKey(owner)
                && targets.get(owner).lots != 0
                && Owner.openOrders(state).stream()
                        .anyMatch(each -> each.strategyId() == owner.strategyId()
                                && each.shard().shardId() != owner.shardId()
                                && (each.role().reduces() || Disturbances.isDueExit(each)));
    }

    /** A hedged position may wait for as long as its settings say. */
    private void report(Checker checker, Owner owner, String what, Set<Notice.Kind> excuses, EngineState state) {
        final HedgedPosition hedge = owner.hedge(state);
        final long allowedNs = hedge == null
                ? (checker == Checker.FINISHED && reducesAnotherLeg(owner, state) ? REDUCTIONS_FIRST_NS : 0)
                : Stream.of(
                                HedgeSetting.SLICE_INTERVAL_NS,
                                HedgeSetting.MAKER_FOR_NS,
                                HedgeSetting.RETRY_NS,
                                HedgeSetting.GIVE_UP_NS,
                                HedgeSetting.COOLDOWN_NS)
                        .mapToLong(hedge::get)
                        .sum();
        final long progress = owner.trade(state).stream()
                .mapToLong(evidence::lots)
                .reduce(hedge == null ? 0 : hedge.targetLots(), (hash, lots) -> 31 * hash + lots);
        deadlines.report(new Deadlines.Harm(checker, owner, what, progress), allowedNs, excuses, state);
    }
}
