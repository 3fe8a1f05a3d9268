package io.lockstep.gatewayingress.command;

import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.RejectReason;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Redefines a portfolio without abandoning a trade. The engine rejects the removal of a shard that has a position or an order. */
final class OpenLegs {
    @FunctionalInterface
    interface Definition<T> {
        T define(List<Directory.Shard> shards) throws IOException;
    }

    private OpenLegs() {}

    /** Tries the listed shards, then adds the former ones with a position, then all: no query reports a leg's orders. */
    static <T> T keep(Commands commands, int strategyId, List<Directory.Shard> listed, Definition<T> definition)
            throws IOException {
        List<Directory.Shard> shards = listed;
        for (final Predicate<LegStatus> isKept :
                List.<Predicate<LegStatus>>of(leg -> leg.positionLots() != 0, _ -> true)) {
            try {
                return definition.define(shards);
            } catch (RejectedCommandException e) {
                if (e.reason() != RejectReason.WRONG_STATE) {
                    throw e;
                }
            }
            shards = commands.query(cell -> Stream.concat(
                            listed.stream(),
                            cell.legs(strategyId, 1).stream()
                                    .filter(isKept)
                                    .filter(leg -> listed.stream().noneMatch(shard -> shard.id() == leg.shardId()))
                                    .map(leg -> cell.directory().shard(leg.shardId())))
                    .toList());
        }
        return definition.define(shards);
    }
}
