package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Unit;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prints a cell's shards and strategies, or one strategy's parameters. */
final class CellText {
    private CellText() {}

    /** @param strategyName null lists all shards and strategies */
    static String of(ClusterQueries cell, @Nullable String strategyName) {
        final Directory directory = cell.directory();
        return strategyName == null ? all(cell, directory) : one(cell, directory.strategy(strategyName));
    }

    private static String all(ClusterQueries cell, Directory directory) {
        final StringBuilder text = new StringBuilder(String.format("%-6s %-8s %s%n", "shard", "account", "market"));
        for (Directory.Shard shard : directory.shards()) {
            text.append(String.format("%-6d %-8d %s%n", shard.id(), shard.accountId(), shard.name()));
        }
        text.append(String.format("%n%-9s %-24s %-14s %-9s %s%n", "strategy", "name", "kind", "state", "markets"));
        for (Directory.Strategy strategy : directory.strategies()) {
            text.append(String.format(
                    "%-9d %-24s %-14s %-9s %s%n",
                    strategy.id(), strategy.name(), strategy.kind(), strategy.state(), shards(cell, strategy)));
        }
        final String more = directory.knownLevel() > directory.level()
                ? "; every member supports level " + directory.knownLevel() + ": lockstep command upgrade"
                : "";
        return text + "\nbehaviour level " + directory.level() + more;
    }

    private static List<LegStatus> legs(ClusterQueries cell, Directory.Strategy strategy) {
        return cell.isPortfolio(strategy) ? cell.legs(strategy.id(), 1) : List.of();
    }

    private static String shards(ClusterQueries cell, Directory.Strategy strategy) {
        final Directory directory = cell.directory();
        final int legs = legs(cell, strategy).size();
        if (legs > 2) {
            return legs + " markets";
        }
        final Directory.Shard other = directory.findShard(strategy.otherShardId());
        return directory.shard(strategy.shardId()).name() + (other == null ? "" : ", " + other.name());
    }

    private static String one(ClusterQueries cell, Directory.Strategy strategy) {
        final Directory.Shard shard = cell.directory().shard(strategy.shardId());
        final StringBuilder text = new StringBuilder(
                strategy.name() + ", a " + strategy.kind() + " on " + shards(cell, strategy) + ", " + strategy.state());
        for (CellQueries.Parameter parameter : cell.parameters(strategy)) {
            final Unit unit = shard.unit(parameter.name());
            text.append(String.format(
                    "%n  %-22s %-14s default %s",
                    Unit.plainName(parameter.name()),
                    unit.format(parameter.value()),
                    unit.format(parameter.standard())));
        }
        for (LegStatus leg : legs(cell, strategy)) {
            final Directory.Shard of = cell.directory().shard(leg.shardId());
            text.append(String.format("%n  %s: %s", of.name(), leg.text(of)));
        }
        return text.toString();
    }
}
