package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.SetLeverage;
import io.lockstep.gatewayingress.command.CellConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A strategy's pair list as {@code apply} has written it to {@link DerivedCell#FILE}. Later edits of the strategy or its limits have no
 * effect until the next {@code apply}.
 *
 * @param shardIds those that the strategy always has. The first is the template for the shards of new pairs
 */
record AppliedPairList(String strategy, String rule, List<Integer> shardIds) {
    static final String SETTING = "trading.pair-lists";

    static List<AppliedPairList> read(Path deploymentFile) {
        final Config derived = ConfigFactory.parseFile(
                deploymentFile.resolveSibling(DerivedCell.FILE).toFile());
        return !derived.hasPath(SETTING)
                ? List.of()
                : derived.getConfigList(SETTING).stream()
                        .map(each -> new AppliedPairList(
                                each.getString("strategy"), each.getString("rule"), each.getIntList("shards")))
                        .toList();
    }

    Map<String, ?> settings() {
        return Map.of("strategy", strategy, "rule", rule, "shards", shardIds);
    }

    /** The name of the exchange at which it selects. */
    String exchange(CellConfig cell) {
        return VenueRegistry.exchange(Objects.requireNonNull(cell.instrument(shardIds.getFirst()))
                        .venue())
                .name();
    }

    /** The shard of a selected pair, which shares its id with its instrument. */
    CellConfig.Shard shard(CellConfig cell, int id) {
        final CellConfig.Shard template = cell.shard(shardIds.getFirst());
        final SetLeverage leverage = template.leverage();
        return new CellConfig.Shard(
                id,
                template.accountId(),
                id,
                template.limits(),
                template.positionSide(),
                leverage == null
                        ? null
                        : new SetLeverage(Integer.toString(id), leverage.mode(), leverage.leverage(), false));
    }
}
