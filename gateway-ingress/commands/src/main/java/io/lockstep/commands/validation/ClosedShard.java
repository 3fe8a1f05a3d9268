package io.lockstep.commands.validation;

import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.InvalidCommandException.Kind;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.protection.BlockedLeg;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.headline.HedgeCauses;
import java.util.List;

/** Finds the shard that {@code close} acts on. A pair of several markets means the hedged position that is their only trade. */
final class ClosedShard {
    private ClosedShard() {}

    static Directory.Shard of(CellQueries cell, String pair) {
        final Directory directory = cell.directory();
        final List<Directory.Shard> named = directory.shardsNamed(pair);
        if (named.size() > 1) {
            final List<OwnedPosition> held = named.stream()
                    .flatMap(each -> cell.positions(each).stream())
                    .toList();
            for (final HedgedLegs hedge : cell.hedges()) {
                if (!held.isEmpty()
                        && held.stream().allMatch(each -> hedge.hasLeg(each.strategyId(), each.shardId()))) {
                    requireBothLegs(cell, hedge);
                    return directory.shard(held.getFirst().shardId());
                }
            }
        }
        return directory.shard(pair);
    }

    /** A close does not wait for the other leg, so only a command that names its leg may leave the position one-sided. */
    private static void requireBothLegs(CellQueries cell, HedgedLegs hedge) {
        final Directory directory = cell.directory();
        for (final BlockedLeg leg : cell.blockedLegs()) {
            if (hedge.hasLeg(leg.ownerId(), leg.shardId())) {
                final Directory.Strategy owner = directory.findStrategy(hedge.ownerId());
                final String name = owner == null ? Integer.toString(hedge.ownerId()) : owner.name();
                throw new InvalidCommandException(
                        Kind.INVALID_VALUE,
                        "shard",
                        "nothing was closed, because the hedged position waits for "
                                + directory.shard(leg.shardId()).name() + ": "
                                + HedgeCauses.explain(leg.reason().name(), name),
                        "To close both legs once they can trade, run lockstep strategy exit " + name
                                + ". To close only the other leg now, run lockstep close "
                                + directory.typedName(directory.shard(hedge.otherShardId(leg.shardId()))) + ".");
            }
        }
    }
}
