package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.WireEnums.code;

import io.lockstep.codecs.TargetDigest;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Venue;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** Whether the things that an input names by number have the names that its sender meant. What is unknown here is not other. */
final class Targets {
    /** The level whose messages say it. */
    static final int SINCE_LEVEL = 2;

    private final EngineState state;

    Targets(EngineState state) {
        this.state = state;
    }

    /** Of a message that got further fields with schema version 2: whether it ends before its version says. */
    static boolean isCut(int blockLength, int version, int firstLength, int wholeLength) {
        return blockLength < (version < 2 ? firstLength : wholeLength);
    }

    /** Whether the behaviour level has this limit. */
    boolean exists(RiskLimit limit) {
        return switch (limit) {
            case BUDGET_LIFETIME_NS -> state.levels().has(Behaviour.FIRM_BUDGETS);
            case BACKSTOP_PPM -> state.levels().has(Behaviour.BACKSTOPS);
            case MAX_LEVERAGE -> state.levels().has(Behaviour.VENUE_EVENTS);
            case BACKSTOP_OWNERS, RESTING_ENTRIES -> state.levels().has(Behaviour.OWNED_POSITIONS);
            case SINGLE_OPERATOR, RESUME_NEXT_DAY -> state.levels().has(Behaviour.SOLO_OPERATION);
            case CLOSE_ON_LOSS -> state.levels().has(Behaviour.PROTECTED_POSITIONS);
            default -> true;
        };
    }

    boolean exists(Venue venue) {
        return state.levels().current() >= venue.level();
    }

    boolean isOther(Scope scope, int id, long digest) {
        return switch (scope) {
            case SHARD -> isOtherShard(id, digest);
            case STRATEGY -> isOtherStrategy(id, digest);
            case TOTAL, ACCOUNT -> false;
        };
    }

    boolean isOtherStrategy(int strategyId, long digest) {
        final StrategySlot strategy = state.strategies().find(strategyId);
        return isGiven(digest) && strategy != null && TargetDigest.strategy(strategy.name()) != digest;
    }

    boolean isOtherShard(int shardId, long digest) {
        final Shard shard = state.shards().find(shardId);
        return isGiven(digest) && shard != null && digest(shard) != digest;
    }

    boolean isOtherShardOf(long orderId, long digest) {
        final SyntheticOrder order = state.orders().find(orderId);
        return isGiven(digest) && order != null && digest(order.shard()) != digest;
    }

    private boolean isGiven(long digest) {
        return digest != TargetDigest.NONE && state.levels().isKnownToAll(SINCE_LEVEL);
    }

    private static long digest(Shard shard) {
        return TargetDigest.shard(
                code(shard.instrument().venue()),
                shard.instrument().symbol(),
                shard.account().accountId(),
                code(shard.positionSide()));
    }
}
