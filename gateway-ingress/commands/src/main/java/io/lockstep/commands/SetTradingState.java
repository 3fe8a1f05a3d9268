package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import io.lockstep.statemachine.engine.risk.TradingState;
import org.jspecify.annotations.Nullable;

/** Halts, restricts or resumes trading in a scope. Loosening needs four-eyes approval. */
@Doc("Halts, restricts or resumes trading in a scope. Loosening needs four-eyes approval")
@Endpoint(method = "PUT", path = "/v1/trading-states", right = "RISK", summary = "Halt, restrict or resume trading")
public record SetTradingState(
        @Doc("The new trading state") TradingState state,

        @Doc("Apply to this shard. Without shard, account and strategy the command applies to the whole cell")
        @Numeric
        @Nullable
        String shard,

        @Doc("Apply to this account") @Numeric @Nullable String account,
        @Doc("Apply to this strategy") @Numeric @Nullable String strategy)
        implements ScopedCommand {}
