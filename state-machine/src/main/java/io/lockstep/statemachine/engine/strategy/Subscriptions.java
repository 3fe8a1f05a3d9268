package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;

/**
 * The strategies that receive an instrument's market data, each with its shard. They are ordered by strategy id and not by arrival,
 * because a member that starts from a snapshot defines them in another order.
 */
final class Subscriptions {
    private record Subscription(StrategySlot strategy, Shard shard) {}

    private Slots<Subscription> all = new Slots<>();

    int size() {
        return all.end();
    }

    StrategySlot strategy(int index) {
        return all.get(index).strategy;
    }

    Shard shard(int index) {
        return all.get(index).shard;
    }

    void add(StrategySlot strategy, Shard shard) {
        int at = size();
        while (at > 0 && strategy(at - 1).strategyId() > strategy.strategyId()) {
            all.put(at, all.get(at - 1));
            at--;
        }
        all.put(at, new Subscription(strategy, shard));
    }

    void remove(StrategySlot strategy) {
        final Slots<Subscription> kept = new Slots<>();
        for (int i = 0; i < size(); i++) {
            if (strategy(i) != strategy) {
                kept.add(all.get(i));
            }
        }
        all = kept;
    }
}
