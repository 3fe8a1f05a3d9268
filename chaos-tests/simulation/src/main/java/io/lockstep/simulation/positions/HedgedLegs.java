package io.lockstep.simulation.positions;

import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.headline.HedgeFigures;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Selects a leg for a fault or a command. A random market seldom has one. */
final class HedgedLegs {
    private static final int SPOT_WEIGHT = 4;

    private HedgedLegs() {}

    /** Empty if no hedged position is open. A spot leg is likelier, because even its close must reach the minimum order. */
    static Optional<Owner> any(World world, SplittableRandom random) {
        final List<Owner> legs = HedgeFigures.positions(world.engine()).stream()
                .filter(each -> !each.isFlat())
                .flatMap(each -> Stream.of(each.first(), each.second())
                        .flatMap(leg -> Collections.nCopies(
                                leg.shard().instrument().kind().isSpot() ? SPOT_WEIGHT : 1,
                                new Owner(leg.shard().shardId(), each.ownerId()))
                                .stream()))
                .toList();
        return legs.isEmpty() ? Optional.empty() : Optional.of(legs.get(random.nextInt(legs.size())));
    }
}
