package io.lockstep.statemachine.headline;

import org.jspecify.annotations.Nullable;

/**
 * The shards of one strategy and account that have the same obstacle.
 *
 * @param subject what the obstacle concerns: the strategy, a scope or an instrument
 * @param changeId of the pending request that would end a halt
 */
public record ShardGroup(
        String strategy,
        int accountId,
        Obstacle obstacle,
        String subject,
        int count,
        @Nullable Long changeId) {
    /** For a supervised bot that has never started. */
    static final int NO_ACCOUNT = -1;

    ShardGroup withCount(int newCount) {
        return new ShardGroup(strategy, accountId, obstacle, subject, newCount, changeId);
    }

    ShardGroup withoutGateway() {
        return obstacle == Obstacle.NONE
                ? new ShardGroup(strategy, accountId, Obstacle.GATEWAY_NOT_TRADING, "account " + accountId, count, null)
                : this;
    }
}
