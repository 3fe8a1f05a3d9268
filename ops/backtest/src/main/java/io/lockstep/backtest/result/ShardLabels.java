package io.lockstep.backtest.result;

import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import java.util.stream.IntStream;

/** Names instruments in warnings and log lines: by their symbols, with the exchange if the cell has several. */
public final class ShardLabels {
    private final Slots<Shard> shards;
    private final boolean hasSeveralExchanges;

    public ShardLabels(EngineState engine) {
        shards = engine.shards();
        hasSeveralExchanges = IntStream.range(0, shards.end())
                        .filter(id -> shards.find(id) != null)
                        .mapToObj(this::exchange)
                        .distinct()
                        .count()
                > 1;
    }

    public String of(int shardId) {
        final String symbol = shards.get(shardId).instrument().symbol();
        return hasSeveralExchanges ? exchange(shardId) + ":" + symbol : symbol;
    }

    private String exchange(int shardId) {
        return VenueRegistry.exchange(shards.get(shardId).instrument().venue()).name();
    }
}
