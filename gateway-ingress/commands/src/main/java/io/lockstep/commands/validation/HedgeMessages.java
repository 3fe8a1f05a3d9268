package io.lockstep.commands.validation;

import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.hedge.CoinMultiples;
import io.lockstep.statemachine.engine.strategy.arbitrage.PairStrategy;
import io.lockstep.statemachine.headline.HedgeCauses;
import java.util.List;
import java.util.stream.Collectors;

/** Explains why a command cannot have its effect on a hedged position. */
final class HedgeMessages {
    private HedgeMessages() {}

    /** A warning for each leg that an exit cannot close now. */
    static List<String> exitWarnings(CellQueries cell, Directory.Strategy strategy, boolean isForced) {
        return cell.blockedLegs().stream()
                .filter(leg -> leg.ownerId() == strategy.id() && (!isForced || leg.blocksForcedExit()))
                .map(leg -> (isForced ? "NOT CLOSED: the leg on " : "NOT CLOSED: both legs wait for ")
                        + cell.directory().shard(leg.shardId()).name()
                        + (isForced ? " stays open, and is unhedged once the other has closed: " : ": ")
                        + HedgeCauses.explain(leg.reason().name(), strategy.name())
                        + ". The exit continues by itself once that leg can trade.")
                .toList();
    }

    /** The end of the summary of a close: the legs that follow the closed shard. */
    static String followers(CellQueries cell, Directory.Shard closed) {
        return cell.hedges().stream()
                .filter(hedge -> hedge.hasLeg(hedge.ownerId(), closed.id()))
                .map(hedge -> hedge.otherShardId(closed.id()))
                .map(id -> "; the hedged leg on " + cell.directory().shard(id).name() + " follows"
                        + (cell.blockedLegs().stream().anyMatch(leg -> leg.shardId() == id)
                                ? " once it can trade"
                                : ""))
                .collect(Collectors.joining());
    }

    /** The rule by which the engine rejects an included pair on these shards. */
    static String pairRule(String kind, List<Directory.Shard> shards, int level) {
        final Directory.Shard first = shards.getFirst();
        final Directory.Shard second = shards.getLast();
        if (shards.size() != 2 || first.id() == second.id()) {
            return "A " + kind + " needs two different shards, one for each leg.";
        } else if (!CoinMultiples.coin(first.baseAsset()).equals(CoinMultiples.coin(second.baseAsset()))) {
            return "Both legs of a " + kind + " must trade the same coin, but " + first.name() + " trades "
                    + first.baseAsset() + " and " + second.name() + " trades " + second.baseAsset()
                    + ". Choose two markets of one coin.";
        }
        return first.name() + " and " + second.name() + " cannot be the legs of a " + kind + ". Choose "
                + switch (kind) {
                    case PairStrategy.SPOT_PERP -> "a spot market first, and a linear derivative second.";
                    case PairStrategy.PERP_PERP -> "two linear derivatives.";
                    default -> "spot markets or linear derivatives.";
                }
                + (level < Behaviour.HEDGED_POSITIONS.level()
                        ? " Legs with different multiples or steps need lockstep command upgrade."
                        : "");
    }
}
