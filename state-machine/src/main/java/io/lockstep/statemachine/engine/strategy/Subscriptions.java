package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Shard;

/**
 * The strategies that receive an instrument's market data, each with its shard. They are ordered by strategy id and not by arrival,
 * because a member that starts from a snapshot defines them in another order.
 */
final class Subscriptions {
    private StrategySlot[] strategies = new StrategySlot[0];
    private Shard[] shards = new Shard[0];

    int size() {
        return strategies.length;
    }

    StrategySlot strategy(int index) {
        return strategies[index];
    }

    Shard shard(int index) {
        return shards[index];
    }

    void add(StrategySlot strategy, Shard shard) {
        int at = size();
        resize(at + 1);
        while (at > 0 && strategies[at - 1].strategyId() > strategy.strategyId()) {
            move(at - 1, at);
            at--;
        }
        strategies[at] = strategy;
        shards[at] = shard;
    }

    void remove(StrategySlot strategy) {
        int kept = 0;
        for (int i = 0; i < size(); i++) {
            if (strategies[i] != strategy) {
                move(i, kept++);
            }
        }
        resize(kept);
    }

    private void move(int from, int to) {
        strategies[to] = strategies[from];
        shards[to] = shards[from];
    }

    private void resize(int size) {
        final StrategySlot[] newStrategies = new StrategySlot[size];
        final Shard[] newShards = new Shard[size];
        System.arraycopy(strategies, 0, newStrategies, 0, Math.min(size, size()));
        System.arraycopy(shards, 0, newShards, 0, Math.min(size, size()));
        strategies = newStrategies;
        shards = newShards;
    }
}
