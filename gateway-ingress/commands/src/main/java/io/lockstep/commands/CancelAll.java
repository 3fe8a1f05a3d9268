package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Cancels all open orders of a scope. */
@Doc("Cancels all open orders of a scope")
public record CancelAll(
        @Doc("Apply to this shard. Without shard, account and strategy the command applies to the whole cell")
        @Numeric
        @Nullable
        String shard,

        @Doc("Apply to this account") @Numeric @Nullable String account,
        @Doc("Apply to this strategy") @Numeric @Nullable String strategy,

        @Doc("Keep the stops and take-profits of open positions")
        boolean keepExits)
        implements ScopedCommand {}
