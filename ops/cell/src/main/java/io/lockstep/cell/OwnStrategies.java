package io.lockstep.cell;

import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.strategies.StrategyJars;
import io.lockstep.strategies.StrategyKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Somebody's own strategies, which trade alone in a cell.
 *
 * @param jar that has them
 * @param parameters of each, as in cell.conf
 */
public record OwnStrategies(Path jar, StrategyJars kinds, Map<String, String> parameters) {
    /** @throws io.lockstep.strategies.StrategyJarException that says what is wrong with the jar */
    public static OwnStrategies of(Path jar, Map<String, String> parameters) {
        return new OwnStrategies(jar.toAbsolutePath(), StrategyJars.of(jar), parameters);
    }

    String memberSetting() {
        return "strategies=" + jar;
    }

    /** All strategies trade on the first shard; those with two legs also on the second, if there is one. */
    CellInstruments in(CellInstruments market) {
        final CellConfig cell = market.cell();
        final List<Integer> shardIds = market.shardIds();
        final int secondLeg = shardIds.size() > 1 ? shardIds.get(1) : CellConfig.NO_SHARD;
        final List<CellConfig.Strategy> strategies = new ArrayList<>();
        for (StrategyKind kind : kinds.jars().getFirst().kinds()) {
            final int id = strategies.size() + 1;
            strategies.add(new CellConfig.Strategy(
                    id,
                    kind.name(),
                    kind.name(),
                    shardIds.getFirst(),
                    kind.usesSecondLeg() ? secondLeg : CellConfig.NO_SHARD,
                    true,
                    parameters));
        }
        return new CellInstruments(new CellConfig(cell.instruments(), cell.shards(), strategies), market.instruments());
    }
}
