package io.lockstep.statemachine.headline;

/**
 * The shards of one strategy and account that have the same obstacle.
 *
 * @param subject what the obstacle concerns: the strategy, a scope or an instrument
 */
public record ShardGroup(String strategy, int accountId, Obstacle obstacle, String subject, int count) {
    /** For a supervised bot that has never started. */
    static final int NO_ACCOUNT = -1;

    ShardGroup withCount(int newCount) {
        return new ShardGroup(strategy, accountId, obstacle, subject, newCount);
    }

    ShardGroup withoutGateway() {
        return obstacle == Obstacle.NONE
                ? new ShardGroup(strategy, accountId, Obstacle.GATEWAY_NOT_TRADING, "account " + accountId, count)
                : this;
    }
}
