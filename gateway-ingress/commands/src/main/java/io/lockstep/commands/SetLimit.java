package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import org.jspecify.annotations.Nullable;

/** Sets or removes one risk limit. Loosening needs four-eyes approval. */
@Doc("Sets or removes one risk limit. Loosening needs four-eyes approval")
@Endpoint(method = "PUT", path = "/v1/limits", right = "RISK", summary = "Set or remove a risk limit")
public record SetLimit(
        @Doc("The limit") RiskLimit limit,

        @Doc("With a unit, such as 500ms or 0.1%. Required unless the limit is removed") @Numeric @Nullable
        String value,

        @Doc("Remove the limit") boolean remove,

        @Doc("Apply to this shard. Without shard, account and strategy the command applies to the whole cell")
        @Numeric
        @Nullable
        String shard,

        @Doc("Apply to this account") @Numeric @Nullable String account,
        @Doc("Apply to this strategy") @Numeric @Nullable String strategy)
        implements ScopedCommand {}
