package io.lockstep.statemachine.headline;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgeLeg;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.protection.BlockedLegs;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * What needs attention on a hedged position.
 *
 * @param leg the shard that it waits for: {@code first} or {@code second}
 * @param cause see {@link HedgeCauses}
 * @param imbalance the sum of both legs, in coins
 */
public record HedgeProblem(
        Kind kind,
        String owner,
        String first,
        String second,
        String leg,
        String cause,
        BigDecimal imbalance,
        String coin) {
    /** The gravest comes first. */
    public enum Kind {
        /** An imbalance has outlasted its deadline, or exists after a restore. */
        UNHEDGED,
        EXIT_BLOCKED,
        PAUSED,
        /** Its next order fails a check, or its orders fail at the venue. */
        BLOCKED
    }

    private record Wait(HedgeLeg leg, String cause) {}

    public static List<HedgeProblem> of(EngineState state) {
        return HedgeFigures.positions(state).stream()
                .flatMap(each -> of(state, each).stream())
                .toList();
    }

    /** The gravest problem of one position. */
    public static Optional<HedgeProblem> of(EngineState state, HedgedPosition position) {
        final Wait wait = findWait(state, position);
        final Wait pause = new Wait(position.second(), HedgeCauses.FAILED_HEDGES);
        final StrategySlot slot = state.strategies().find(position.ownerId());
        final boolean isRestored =
                position.isImbalanced() && state.scopes().total().isRecovering();
        if (isRestored || position.isOverdue()) {
            final String cause =
                    isRestored ? HedgeCauses.RESTORE : position.isSuspended() ? HedgeCauses.SUSPENDED : wait.cause();
            return of(state, position, Kind.UNHEDGED, new Wait(wait.leg(), cause));
        }
        final boolean isBlocked = !wait.cause().equals(HedgeCauses.NO_FILL);
        final boolean isHeldByPause = position.isPaused() && !position.isUrgent();
        if (position.isLeaving() && !position.isFlat() && (isBlocked || isHeldByPause)) {
            return of(state, position, Kind.EXIT_BLOCKED, isHeldByPause ? pause : wait);
        } else if (position.isPaused() && slot != null && !slot.isStopped()) {
            return of(state, position, Kind.PAUSED, pause);
        }
        final boolean isMoving = position.phase().isMoving() && slot != null && slot.state() == StrategyState.RUNNING;
        return position.obstacle() != RejectReason.NONE || (isMoving && isBlocked)
                ? of(state, position, Kind.BLOCKED, wait)
                : Optional.empty();
    }

    private static Optional<HedgeProblem> of(EngineState state, HedgedPosition position, Kind kind, Wait wait) {
        final Names names = new Names(state);
        return Optional.of(new HedgeProblem(
                kind,
                names.strategy(position.ownerId()),
                names.shard(position.first().shard().shardId()),
                names.shard(position.second().shard().shardId()),
                names.shard(wait.leg().shard().shardId()),
                wait.cause(),
                HedgeFigures.imbalance(position),
                NetPosition.coin(position.first().shard())));
    }

    /** The engine records an obstacle only for an order that is due, and none is while an earlier one is in flight. */
    private static Wait findWait(EngineState state, HedgedPosition position) {
        if (position.obstacle() != RejectReason.NONE) {
            return new Wait(position.blockedLeg(), position.obstacle().name());
        }
        final List<HedgeLeg> legs = position.first().isIdle()
                ? List.of(position.second(), position.first())
                : List.of(position.first(), position.second());
        for (final HedgeLeg leg : legs) {
            final RejectReason reason = BlockedLegs.reason(state, position.ownerId(), leg.shard());
            if (reason != RejectReason.NONE) {
                return new Wait(leg, reason.name());
            }
        }
        return legs.stream()
                .filter(leg -> leg.isFailing(state.clock().nowNs()))
                .map(leg -> new Wait(
                        leg,
                        leg.rejection() == RejectReason.NONE
                                ? HedgeCauses.ORDERS_FAIL
                                : leg.rejection().name()))
                .findFirst()
                .orElse(new Wait(legs.getFirst(), HedgeCauses.NO_FILL));
    }

    /** Without figures, so it stays the same while the problem lasts. */
    public String title() {
        return "The " + coin + " position of " + owner
                + switch (kind) {
                    case UNHEDGED -> " is unhedged";
                    case EXIT_BLOCKED -> " cannot be closed";
                    case PAUSED -> " is paused";
                    case BLOCKED -> " is blocked";
                };
    }

    /** The quantity, leg, cause and remedy, without a final full stop. */
    public String detail() {
        return (kind == Kind.UNHEDGED ? "Its legs add up to " + NetPosition.text(imbalance, coin) + ". " : "")
                + "It waits for " + leg + ": " + HedgeCauses.explain(cause, owner);
    }
}
