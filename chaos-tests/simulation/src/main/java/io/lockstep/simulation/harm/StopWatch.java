package io.lockstep.simulation.harm;

import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.simulation.programs.Decision;
import io.lockstep.simulation.programs.Intent;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Programs;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.Target;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An owner's stop exists while its position does, fires at its price, and closes no other trade. */
final class StopWatch {
    /** A price counts as passed when it is this part beyond the stop, which covers the spread and a lagging mark. */
    private static final long MARGIN_DIVISOR = 1_000;

    private static final Set<Notice.Kind> EXCUSES = EnumSet.of(Notice.Kind.UNPROTECTED);

    /** @param side of the position that it protects */
    private record Key(Owner owner, int side) {}

    /** @param isBound whether that position has begun */
    private record Stop(long ticks, boolean isBound) {}

    private final Evidence evidence;
    private final Deadlines deadlines;
    private final Disturbances disturbances;
    private final Map<Key, Stop> stops = new LinkedHashMap<>();

    /** The nearest stop that was ever requested. */
    private final Map<Key, Long> nearestTicks = new HashMap<>();

    /** Those that have had another kind of exit, or one from an operator. */
    private final Set<Owner> otherExits = new HashSet<>();

    private final Set<Owner> closing = new HashSet<>();

    /** The hedged legs that their armed stops covered in full after the last step, with the ids of those stops. */
    private final Map<Key, List<Long>> coveredLegs = new HashMap<>();

    StopWatch(Evidence evidence, Deadlines deadlines, Disturbances disturbances) {
        this.evidence = evidence;
        this.deadlines = deadlines;
        this.disturbances = disturbances;
    }

    /** A backstop brings back a stop whose request the log has lost. */
    void inherit(StopWatch earlier) {
        nearestTicks.putAll(earlier.nearestTicks);
        otherExits.addAll(earlier.otherExits);
    }

    void onDecision(Decision decision, boolean isBinding, EngineState state) {
        if (decision.isRepeated()) {
            return;
        }
        stops.entrySet()
                .removeIf(each -> !each.getValue().isBound
                        && each.getKey().owner.strategyId() == decision.ownerId()
                        && decision.intents().stream()
                                .anyMatch(intent -> each.getKey().owner.trade(state).stream()
                                        .anyMatch(leg -> intent.touches(leg.shardId()))));
        for (Intent intent : decision.intents()) {
            final Owner owner = new Owner(intent.shardId(), decision.ownerId());
            switch (intent.kind()) {
                case STOP_LOSS ->
                    onStop(
                            owner,
                            intent.value(),
                            decision.intents().stream()
                                    .mapToInt(each -> each.side(intent.shardId()))
                                    .sum(),
                            isBinding && decision.intents().stream().noneMatch(each -> isSkipped(each, owner, state)),
                            state);
                case TARGET_LOTS, TARGET_WEIGHT -> closing.add(owner); // a reversal closes like an exit
                case TAKE_PROFIT, TRAILING_STOP -> otherExits.add(owner);
                case PROFIT_TARGET ->
                    evidence.markets().all().forEach(each -> otherExits.add(new Owner(each.id(), decision.ownerId())));
                default -> {}
            }
        }
    }

    /** A target is skipped while a leg belongs to another hedged position. A stop that comes with it applies to whatever the leg holds. */
    private static boolean isSkipped(Intent intent, Owner owner, EngineState state) {
        final List<Integer> legs =
                intent.hedges() ? List.of(intent.shardId(), (int) intent.key()) : List.of(intent.shardId());
        return (intent.hedges() || intent.isTarget())
                && intent.touches(owner.shardId())
                && !owner.trade(state).stream().map(Owner::shardId).toList().equals(legs);
    }

    /** @param targetSide of the target that it was set with; 0 if there is none */
    private void onStop(Owner owner, long ticks, int targetSide, boolean isBinding, EngineState state) {
        final int side = targetSide != 0
                ? targetSide
                : Long.signum(owner.shard(state).book().bidTicks() - ticks);
        final boolean isForSide = isBinding
                && ticks > 0
                && (targetSide != 0 || (side == evidence.side(owner) && !isReversing(owner, side, state)));
        for (int each : isForSide ? List.of(side) : List.of(1, -1)) {
            stops.remove(new Key(owner, each));
            if (ticks > 0) {
                nearestTicks.merge(new Key(owner, each), ticks, each > 0 ? Math::max : Math::min);
            }
        }
        if (isForSide) {
            stops.put(new Key(owner, side), new Stop(ticks, false));
        }
    }

    private static boolean isReversing(Owner owner, int side, EngineState state) {
        final PortfolioLeg leg = owner.shard(state).owners().find(owner.strategyId());
        return (leg != null && leg.target().value() * side < 0) || hedgedSide(owner, state) == -side;
    }

    private static int hedgedSide(Owner owner, EngineState state) {
        final HedgedPosition hedge = owner.hedge(state);
        return hedge == null
                ? 0
                : Long.signum(hedge.targetLots()) * (hedge.first().shard().shardId() == owner.shardId() ? 1 : -1);
    }

    void onStep(Step step) {
        final Predicate<Owner> isChanged = disturbances.stopsChanged(step);
        evidence.pnl().owners().stream().filter(isChanged).forEach(otherExits::add);
        stops.keySet().removeIf(key -> isChanged.test(key.owner));
        stops.entrySet().removeIf(each -> hasEnded(each.getKey(), each.getValue(), step));
        stops.replaceAll((key, stop) -> new Stop(stop.ticks, evidence.side(key.owner) == key.side));
        evidence.pnl().owners().stream()
                .filter(each -> each.strategyId() >= Programs.FIRST && !each.isOperator())
                .forEach(each -> checkTrigger(each, step));
        checkGrowth(step);
    }

    /** No slice or hedge takes a leg beyond the stops that covered it, whoever has placed those stops. */
    private void checkGrowth(Step step) {
        final EngineState state = step.state();
        Evidence.filledOrder(step)
                .filter(each -> step.isChecked() && each.hedgeRole() != HedgeRole.NONE)
                .map(each -> new Key(Owner.of(each), each.side().sign()))
                .filter(key -> coveredLegs.containsKey(key) && !Disturbances.isClosing(key.owner, state))
                .filter(key -> armedIds(key, state).containsAll(coveredLegs.get(key))) // a callback may cancel one
                .filter(key -> armedLots(key, state) < heldLots(key))
                .ifPresent(key -> evidence.fail(Checker.PROTECTED, key.owner + " has outgrown its stops by a slice"));
        coveredLegs.clear();
        for (Owner owner : evidence.pnl().owners()) {
            final HedgedPosition hedge = owner.hedge(state);
            if (hedge != null && hedge.hasPhase()) {
                Stream.of(new Key(owner, 1), new Key(owner, -1))
                        .filter(key -> armedLots(key, state) >= Math.max(1, heldLots(key)))
                        .forEach(key -> coveredLegs.put(key, armedIds(key, state)));
            }
        }
    }

    private long heldLots(Key key) {
        return key.side * evidence.market(key.owner).inSteps(evidence.lots(key.owner));
    }

    private static Stream<SyntheticOrder> armedStops(Key key, EngineState state) {
        return key.owner
                .orders(state)
                .filter(each -> each.isStop() && each.isArmed() && each.side().sign() == -key.side);
    }

    private static List<Long> armedIds(Key key, EngineState state) {
        return armedStops(key, state).map(SyntheticOrder::orderId).toList();
    }

    private static long armedLots(Key key, EngineState state) {
        return armedStops(key, state)
                .mapToLong(each -> each.leavesLots() - each.purpose().extraLots())
                .sum();
    }

    /** A stop of a hedged position outlasts a slice that is undone, because the engine enters again by itself. */
    private boolean hasEnded(Key key, Stop stop, Step step) {
        final EngineState state = step.state();
        final boolean isRejected = step.output(
                        new ProposalRejectedDecoder(),
                        each -> key.owner.equals(new Owner(each.shardId(), each.strategyId())))
                .isPresent();
        if (key.owner.strategyId() == Programs.TICK) { // its stop is one order, which only the engine's fills enlarge
            return isRejected
                    || evidence.side(key.owner) != key.side
                    || Disturbances.isClosing(key.owner, state)
                    || isFilledByBackstop(key, stop, step);
        } else if (evidence.side(key.owner) == key.side) {
            return false;
        }
        final PortfolioLeg leg = key.owner.shard(state).owners().find(key.owner.strategyId());
        final boolean isWanted = hedgedSide(key.owner, state) == key.side
                || (!stop.isBound && leg != null && leg.target().value() * key.side > 0);
        return !isWanted
                || isRejected
                || isPassed(key, stop.ticks, evidence.ticks(key.owner), -1)
                || disturbances.existsSince(key.owner, evidence.nowNs());
    }

    /** Whether a backstop has now closed the whole stop order. The strategy's own entries may have left more. */
    private static boolean isFilledByBackstop(Key key, Stop stop, Step step) {
        final long backstopLots = Evidence.filledOrder(step)
                .filter(each -> each.isBackstop() && Owner.of(each).equals(key.owner))
                .map(SyntheticOrder::filledLots)
                .orElse(0L);
        return backstopLots > 0
                && step.output(new OrderChangedDecoder(), changed -> {
                            final SyntheticOrder order = step.state().orders().find(changed.orderId());
                            return order != null
                                    && order.isEnded()
                                    && Owner.of(order).equals(key.owner)
                                    && isStopAt(order, key, stop)
                                    && order.quantityLots() <= backstopLots;
                        })
                        .isPresent();
    }

    /** @param margins 1 requires that the price is clearly beyond the stop, and -1 only that it is near */
    private static boolean isPassed(Key key, long stopTicks, long ticks, int margins) {
        return key.side * (stopTicks - ticks) > margins * ticks / MARGIN_DIVISOR;
    }

    private void checkTrigger(Owner owner, Step step) {
        final PortfolioLeg leg = owner.shard(step.state()).owners().find(owner.strategyId());
        if (leg == null || leg.target().closeOut() != Target.CloseOut.EXIT_TRIGGERED) {
            if (leg != null && leg.target().isPending() && leg.target().value() * evidence.lots(owner) < 0) {
                closing.add(owner); // its own reversal is closing it already
            } else {
                closing.remove(owner);
            }
        } else if (closing.add(owner)
                && step.isChecked()
                && evidence.side(owner) != 0
                && step.output(new FillAppliedDecoder(), _ -> true).isEmpty()
                && owner.trade(step.state()).stream().noneMatch(each -> mayExit(each, step.state()))) {
            evidence.fail(Checker.EXITED, owner + " is closed by a stop that was not set for this side");
        }
    }

    private boolean mayExit(Owner owner, EngineState state) {
        final Key key = new Key(owner, Long.signum(evidence.lots(owner)));
        final Long ticks = nearestTicks.get(key);
        final HedgedPosition hedge = owner.hedge(state);
        final Book book = owner.shard(state).book();
        return otherExits.contains(owner)
                || (hedge != null && hedge.isNearLiquidation())
                || (ticks != null && isPassed(key, ticks, key.side > 0 ? book.bidTicks() : book.askTicks(), -1));
    }

    void review(EngineState state) {
        stops.forEach((key, stop) -> {
            if (stop.isBound
                    && !Disturbances.isClosing(key.owner, state)
                    && key.owner.orders(state).noneMatch(each -> covers(each, key, stop))) {
                deadlines.report(
                        new Deadlines.Harm(
                                Checker.PROTECTED,
                                key.owner,
                                "lacks its stop at "
                                        + evidence.market(key.owner).price(stop.ticks),
                                evidence.lots(key.owner)),
                        0,
                        EXCUSES,
                        state);
            }
        });
        for (SyntheticOrder order : Owner.openOrders(state)) {
            final Key key = new Key(
                    new Owner(order.shard().shardId(), order.ownerId()),
                    -order.side().sign());
            if (isFixedStop(order)
                    && !order.isTriggered()
                    && !order.isHeld()
                    && order.leavesLots() > 0
                    && evidence.side(key.owner) == key.side
                    && isPassed(key, order.terms().triggerTicks(), evidence.ticks(key.owner), 1)) {
                deadlines.report(
                        new Deadlines.Harm(
                                Checker.EXITED, key.owner, "has a stop that the price has passed", order.orderId()),
                        0,
                        EXCUSES,
                        state);
            }
        }
    }

    private static boolean isFixedStop(SyntheticOrder order) {
        return order.role() == OrderRole.STOP && order.terms().type() != OrderType.TRAILING_STOP;
    }

    private static boolean isStopAt(SyntheticOrder order, Key key, Stop stop) {
        return isFixedStop(order)
                && order.side().sign() == -key.side
                && key.side * (order.terms().triggerTicks() - stop.ticks) >= -1;
    }

    private boolean covers(SyntheticOrder order, Key key, Stop stop) {
        return isStopAt(order, key, stop)
                && (key.owner.strategyId() == Programs.TICK
                        || order.leavesLots()
                                >= Math.abs(evidence.market(key.owner).inSteps(evidence.lots(key.owner))));
    }
}
