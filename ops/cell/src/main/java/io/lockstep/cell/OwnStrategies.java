package io.lockstep.cell;

import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.strategies.StrategyJars;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The strategies of a user's jar.
 *
 * @param jar the jar, or a folder that contains it
 * @param parameters of each, as in cell.conf
 */
public record OwnStrategies(Path jar, StrategyJars kinds, Map<String, String> parameters) {
    /** @throws io.lockstep.strategies.StrategyJarException that says what is wrong with the jar */
    public static OwnStrategies of(Path jar, Map<String, String> parameters) {
        return new OwnStrategies(jar.toAbsolutePath(), StrategyJars.of(jar), parameters);
    }

    /** Puts the jar into a folder, so that the members can also receive later versions. */
    public OwnStrategies copiedTo(Path folder) throws IOException {
        Files.copy(jar, Files.createDirectories(folder).resolve("initial.jar"));
        return new OwnStrategies(folder.toAbsolutePath(), kinds, parameters);
    }

    boolean isFolder() {
        return Files.isDirectory(jar);
    }

    public boolean hasPortfolio() {
        return kinds.jars().getFirst().kinds().stream().anyMatch(StrategyKind::isPortfolio);
    }

    /** If the cell file already names a strategy of the jar, its strategies stay. Otherwise those of the jar replace them. */
    CellInstruments in(CellInstruments market) {
        final CellConfig cell = market.cell();
        final List<CellConfig.Strategy> strategies = cell.strategies().stream().anyMatch(this::isOwn)
                ? cell.strategies().stream().map(this::withParameters).toList()
                : onShards(market.shardIds());
        return new CellInstruments(
                new CellConfig(cell.instruments(), cell.shards(), strategies, cell.limits()), market.instruments());
    }

    private boolean isOwn(CellConfig.Strategy strategy) {
        return kinds.jars().getFirst().kinds().stream()
                .anyMatch(
                        kind -> kind.name().equals(strategy.kind()) || kind.id().equals(strategy.kind()));
    }

    private CellConfig.Strategy withParameters(CellConfig.Strategy strategy) {
        final Map<String, String> all = new TreeMap<>(strategy.parameters());
        if (isOwn(strategy)) {
            all.putAll(parameters);
        }
        return new CellConfig.Strategy(
                strategy.id(), strategy.name(), strategy.kind(), strategy.shardIds(), strategy.start(), all);
    }

    /** A portfolio strategy trades on all shards. Others trade on the first, and those with two legs also on the second. */
    private List<CellConfig.Strategy> onShards(List<Integer> shardIds) {
        final List<CellConfig.Strategy> strategies = new ArrayList<>();
        for (final StrategyKind kind : kinds.jars().getFirst().kinds()) {
            final int legs = kind.isPortfolio() ? shardIds.size() : kind.usesSecondLeg() ? 2 : 1;
            strategies.add(new CellConfig.Strategy(
                    strategies.size() + 1,
                    kind.name(),
                    kind.name(),
                    shardIds.stream().limit(legs).toList(),
                    true,
                    parameters));
        }
        return strategies;
    }
}
