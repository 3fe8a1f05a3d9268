package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.MaxLength;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Defines a strategy, which is stopped at first. */
@Doc("Defines a strategy, which is stopped at first")
@Endpoint(method = "POST", path = "/v1/strategies", right = "STRATEGIES", summary = "Define an included strategy")
public record DefineStrategy(
        @Doc("A number that no other strategy has") @Numeric String id,
        @Doc("Up to 32 ASCII characters") String name,

        @Doc("An included strategy such as market-maker, or NAME@VERSION of a jar that every member has")
        String kind,

        @Doc("The shard that it trades; for a portfolio strategy up to 200, separated by commas")
        @Numeric
        @MaxLength(8_000)
        String shard,

        @Doc("The second leg of a pair") @Numeric @Nullable String otherShard)
        implements OperatorCommand {}
