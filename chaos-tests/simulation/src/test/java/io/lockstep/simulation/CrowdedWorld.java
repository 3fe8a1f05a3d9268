package io.lockstep.simulation;

import io.lockstep.simulation.positions.Action;
import io.lockstep.simulation.positions.Action.Kind;
import io.lockstep.simulation.world.TradedWorld;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** A seed's position world with its kinds of action repeated on every shard, so that rare combinations occur sooner. */
final class CrowdedWorld {
    /** More of these would only suppress trading. */
    private static final Set<Kind> NOT_REPEATED = Set.of(
            Kind.RESTRICT,
            Kind.RESUME,
            Kind.LIMIT,
            Kind.LOSS_LIMIT,
            Kind.ADMINISTRATION,
            Kind.CONTROL_STRATEGY,
            Kind.QUARANTINE,
            Kind.CREATE_KILL_FILE,
            Kind.DELETE_KILL_FILE,
            Kind.CANCEL_ALL,
            Kind.FAILOVER_AT_CANCEL);

    private CrowdedWorld() {}

    static Knobs of(long seed) {
        final Knobs knobs = Knobs.of(seed, true).atExchangeOf(seed);
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Action> actions = new ArrayList<>(knobs.actions());
        for (Action action : knobs.actions()) {
            for (int shift = 1; shift < TradedWorld.SHARDS && !NOT_REPEATED.contains(action.kind()); shift++) {
                final long atMs = action.atMs() == 0 ? 0 : random.nextLong(knobs.attackMs());
                final int shardId = (action.shardId() + shift) % TradedWorld.SHARDS;
                actions.add(new Action(atMs, action.kind(), shardId, random.nextInt()));
            }
        }
        actions.sort(Comparator.comparingLong(Action::atMs));
        return knobs.withActions(actions);
    }
}
