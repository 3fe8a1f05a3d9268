package io.lockstep.gatewayingress.command;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What there is in a cell, as a table for people. */
final class CellText {
    private final Commands commands;

    CellText(Commands commands) {
        this.commands = commands;
    }

    /** @param strategyName null shows all shards and strategies, otherwise one strategy with its parameters */
    String of(@Nullable String strategyName) throws IOException {
        final Directory directory = commands.directory();
        return strategyName == null ? all(directory) : one(directory, directory.strategy(strategyName));
    }

    private static String all(Directory directory) throws IOException {
        final StringBuilder text = new StringBuilder(String.format("%-6s %-24s%n", "shard", "name"));
        for (Directory.Shard shard : directory.shards()) {
            text.append(String.format("%-6d %-24s%n", shard.id(), shard.name()));
        }
        text.append(String.format("%n%-9s %-24s %-14s %-9s %s%n", "strategy", "name", "kind", "state", "on"));
        for (Directory.Strategy strategy : directory.strategies()) {
            text.append(String.format(
                    "%-9d %-24s %-14s %-9s %s%n",
                    strategy.id(), strategy.name(), strategy.kind(), strategy.state(), where(directory, strategy)));
        }
        final String more = directory.knownLevel() > directory.level()
                ? "; every member knows level " + directory.knownLevel() + ": ./lockstep command upgrade"
                : "";
        return text + "\nbehaviour level " + directory.level() + more;
    }

    private static String where(Directory directory, Directory.Strategy strategy) throws IOException {
        final Directory.Shard other = directory.findShard(strategy.otherShardId());
        return directory.shard(Integer.toString(strategy.shardId())).name()
                + (other == null ? "" : ", " + other.name());
    }

    private String one(Directory directory, Directory.Strategy strategy) throws IOException {
        final Directory.Shard shard = directory.shard(Integer.toString(strategy.shardId()));
        final StringBuilder text = new StringBuilder(strategy.name() + ", a " + strategy.kind() + " on "
                + where(directory, strategy) + ", " + strategy.state());
        for (DirectoryReader.Parameter parameter : commands.parameters(strategy)) {
            text.append(String.format(
                    "%n  %-22s %-14s usually %s",
                    parameter.name(),
                    shard.unit(parameter.name()).format(parameter.value()),
                    shard.unit(parameter.name()).format(parameter.standard())));
        }
        return text.toString();
    }
}
