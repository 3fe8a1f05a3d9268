package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.util.List;
import org.jspecify.annotations.Nullable;

@JsonTypeName("Strategy")
@Doc("A strategy and its parameters")
public record StrategyInfo(
        int id,
        String name,
        String kind,
        StrategyState state,
        @Doc("The first of its shards") String shard,
        @Doc("The second leg of a pair") @Nullable String otherShard,

        @Doc("All its shards, in the order of its definition")
        List<String> shards,

        List<Parameter> parameters) {
    public record Parameter(
            String name,
            Decimal value,
            @Doc("Unit of value, usual, min and max") String unit,
            @Doc("Default value") Decimal usual,
            Decimal min,

            @Doc("Absent if there is no practical maximum") @Nullable
            Decimal max,

            @Doc("The formats that a new value may have") String accepts,
            @Doc("Empty for a user's own strategy") String description) {}
}
