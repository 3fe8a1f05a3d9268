package io.lockstep.gatewayingress.command;

import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists the leverage and liquidation price of derivative positions. */
final class MarginReport {
    private MarginReport() {}

    /** The section of {@code command show}; empty without such positions. */
    static String section(ClusterQueries cell) {
        final StringBuilder text = new StringBuilder();
        if (cell.hasMargins()) {
            cell.positions().stream()
                    .collect(Collectors.groupingBy(OwnedPosition::shardId, TreeMap::new, Collectors.toList()))
                    .forEach((id, owners) ->
                            text.append(line(cell, cell.directory().shard(id), owners)));
        }
        return text.isEmpty() ? "" : "\n\nmargin:" + text;
    }

    private static String line(ClusterQueries cell, Directory.Shard shard, List<OwnedPosition> owners) {
        final MarginStatus status = cell.margin(shard);
        final long netLots = owners.stream().mapToLong(OwnedPosition::lots).sum();
        return status.leverage() == 0
                ? ""
                : "\n  " + shard.name() + ": " + status.text()
                        + (status.liquidationTicks() == 0
                                ? ""
                                : "; liquidation near " + shard.prices().number(status.liquidationTicks()))
                        + (owners.stream().anyMatch(each -> status.preempts(each, netLots))
                                ? ". WARNING: a stop or backstop lies beyond it"
                                : "");
    }
}
