package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.outbox.Scope;
import io.lockstep.commands.SetTradingState;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The shards that the file no longer lists for a Java portfolio strategy. One with an open trade stays, and becomes reduce-only. */
final class RemovedShards {
    private final Commands commands;
    private final CellConfig.Strategy strategy;

    RemovedShards(Commands commands, CellConfig.Strategy strategy) {
        this.commands = commands;
        this.strategy = strategy;
    }

    /** A line for each. */
    List<String> plan() throws IOException {
        final Directory directory = commands.directory();
        return legs(directory.findStrategy(strategy.id())).stream()
                .filter(leg -> !strategy.shardIds().contains(leg.shardId()))
                .map(leg -> strategy.name() + ": remove "
                        + directory.shard(leg.shardId()).name()
                        + (leg.positionLots() == 0
                                ? ""
                                : ", which stays reduce-only while its trade is open: "
                                        + leg.text(directory.shard(leg.shardId()))))
                .toList();
    }

    /** Defines the strategy after the engine has rejected the file's shards, and returns the shards that it keeps. */
    List<Directory.Shard> keep(OpenLegs.Definition<?> definition) throws IOException {
        final List<Directory.Shard> listed =
                strategy.shardIds().stream().map(commands.directory()::shard).toList();
        return OpenLegs.keep(commands, strategy.id(), listed, shards -> {
            final List<Directory.Shard> kept = shards.subList(listed.size(), shards.size());
            for (final Directory.Shard shard : kept) {
                restrict(shard);
            }
            definition.define(shards);
            return kept;
        });
    }

    private void restrict(Directory.Shard shard) throws IOException {
        for (final Directory.Strategy other : commands.directory().strategies()) {
            if (other.id() != strategy.id() && !other.isStopped() && trades(other, shard.id())) {
                throw new IOException(strategy.name() + " has a position or order on " + shard.name()
                        + ", which cannot become reduce-only because " + other.name()
                        + " trades it too. End that trade first, or keep the pair listed");
            }
        }
        if (commands.query(ClusterQueries::riskStatus).restricted().stream()
                .noneMatch(scope -> scope.kind() == Scope.SHARD && scope.id() == shard.id())) {
            commands.execute(new SetTradingState(TradingState.REDUCING, shard.name(), null, null));
        }
    }

    private boolean trades(Directory.Strategy other, int shardId) throws IOException {
        return other.shardId() == shardId
                || other.otherShardId() == shardId
                || legs(other).stream().anyMatch(leg -> leg.shardId() == shardId);
    }

    private List<LegStatus> legs(Directory.@Nullable Strategy known) throws IOException {
        return commands.query(cell -> known != null && cell.isPortfolio(known) ? cell.legs(known.id(), 1) : List.of());
    }
}
