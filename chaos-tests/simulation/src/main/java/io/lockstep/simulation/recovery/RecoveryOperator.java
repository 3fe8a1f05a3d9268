package io.lockstep.simulation.recovery;

import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.PositionAssignedEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.simulation.world.SimulatedStrategies;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.Voice;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.util.Collections;
import java.util.Comparator;
import java.util.SplittableRandom;

/** Runs two portfolio strategies, which share half of the shards, and follows the recovery procedure in any order. */
record RecoveryOperator(World world, OwnerWatch owners, SplittableRandom random) {
    void defineStrategies() {
        final Voice desk = world.desk();
        for (final int id : OwnerWatch.STRATEGIES) {
            final PortfolioDefinedEncoder message = desk.begin(new PortfolioDefinedEncoder())
                    .strategyId(id)
                    .kind(SimulatedStrategies.RANDOM_PORTFOLIO)
                    .name("owner-" + id);
            final int step = id + 1;
            final var shards = message.shardsCount(TradedWorld.SHARDS / step);
            for (int shardId = 0; shardId < TradedWorld.SHARDS; shardId += step) {
                shards.next().shardId(shardId);
            }
            desk.say(message);
            desk.say(desk.begin(new StrategyParameterSetEncoder())
                    .strategyId(id)
                    .parameter("seed")
                    .value(random.nextInt(1, 1_000_000)));
            start(id);
        }
    }

    private void start(int id) {
        world.desk()
                .say(world.desk()
                        .begin(new StrategyCommandEncoder())
                        .strategyId(id)
                        .action(StrategyAction.START));
    }

    void act() {
        switch (random.nextInt(4)) {
            case 0 -> {
                owners.onResume();
                world.operator().setTrading(true);
            }
            case 1 -> OwnerWatch.STRATEGIES.forEach(this::start); // they fault at random
            default -> assign(world.engine().shards().get(random.nextInt(TradedWorld.SHARDS)));
        }
    }

    private void assign(Shard shard) {
        if (shard.owners().unowned().exists()) {
            final int ownerId = Collections.max(
                    OwnerWatch.STRATEGIES, Comparator.comparingLong(id -> Math.abs(owners.missing(shard, id))));
            world.desk()
                    .say(world.desk()
                            .begin(new PositionAssignedEncoder())
                            .shardId(shard.shardId())
                            .fromStrategyId(SyntheticOrder.NO_STRATEGY)
                            .toStrategyId(ownerId));
        }
    }
}
