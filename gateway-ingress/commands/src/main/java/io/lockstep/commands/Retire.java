package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Retires a shard or a strategy. */
@Doc("Retires a shard or a strategy that has no position or order. This frees its capacity and keeps its history")
@Endpoint(method = "POST", path = "/v1/retirements", right = "RISK", summary = "Retire a shard or a strategy")
public record Retire(
        @Doc("The shard's name or number") @Numeric @Nullable
        String shard,

        @Doc("The strategy's name or number") @Numeric @Nullable
        String strategy)
        implements OperatorCommand {}
