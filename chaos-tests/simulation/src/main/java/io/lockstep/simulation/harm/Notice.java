package io.lockstep.simulation.harm;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.HedgeProblem;
import io.lockstep.statemachine.headline.Obstacle;
import io.lockstep.statemachine.headline.Obstacles;
import io.lockstep.statemachine.headline.ShardWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something that the cell tells the user about a position.
 *
 * @param position for a hedged position, the leg that it waits for
 * @param cause the name of a stop's state, of an obstacle, or of a reason for a rejection
 */
record Notice(Kind kind, Owner position, String cause) {
    enum Kind {
        UNPROTECTED,
        UNHEDGED,
        /** A hedged position is blocked or paused. */
        HEDGE_WAITS,
        /** The headline says that a strategy cannot trade. */
        OBSTACLE
    }

    /** Without the obstacles, which take long to find. */
    static List<Notice> alerts(EngineState state) {
        final List<Notice> found = new ArrayList<>();
        for (OwnedPosition each : new Protection(state).positions()) {
            if (each.state().isUnprotected()) {
                found.add(new Notice(
                        Kind.UNPROTECTED,
                        new Owner(each.shardId(), each.strategyId()),
                        each.state().name()));
            }
        }
        for (HedgedPosition position : HedgeFigures.positions(state)) {
            HedgeProblem.of(state, position)
                    .ifPresent(problem -> found.add(new Notice(
                            problem.kind() == HedgeProblem.Kind.UNHEDGED ? Kind.UNHEDGED : Kind.HEDGE_WAITS,
                            Owner.of(
                                    position,
                                    problem.leg().equals(problem.second()) ? position.second() : position.first()),
                            problem.cause())));
        }

        for (HedgedPosition position : HedgeFigures.positions(state)) {
            Stream.of(position.first(), position.second())
                    .filter(leg -> leg.hasOffsetRest()
                            && new ShardWarning.Finder(state).of(leg.shard()).anyMatch(ShardWarning.HEDGE_REST::equals))
                    .forEach(leg -> found.add(new Notice(Kind.HEDGE_WAITS, Owner.of(position, leg), "REST")));
        }
        return found;
    }

    static Stream<Notice> obstacles(Owner owner, EngineState state) {
        final StrategySlot slot = state.strategies().find(owner.strategyId());
        if (owner.orders(state).anyMatch(each -> each.reason() == RejectReason.LEVERAGE_PENDING)) {
            return Stream.of(new Notice(Kind.OBSTACLE, owner, "LEVERAGE_PENDING")); // the waiting order shows it
        }
        return slot == null
                ? Stream.empty()
                : Obstacles.of(state).stream()
                        .filter(each -> each.strategy().equals(slot.name())
                                && each.accountId()
                                        == owner.shard(state).account().accountId())
                        .filter(each -> each.obstacle() != Obstacle.NONE && each.obstacle() != Obstacle.HEDGE_BLOCKED)
                        .map(each ->
                                new Notice(Kind.OBSTACLE, owner, each.obstacle().name()));
    }
}
