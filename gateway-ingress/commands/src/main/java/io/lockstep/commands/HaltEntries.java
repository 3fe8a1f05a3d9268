package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Cancels the entries of a scope, and rejects new ones. Unlike {@link HaltTrading}, it keeps exits working. */
@Doc("Cancels the entries of a scope, and rejects new ones. Stops and other exits keep working")
public record HaltEntries(
        @Doc("Apply to this shard. Without shard, account and strategy the command applies to the whole cell")
        @Numeric
        @Nullable
        String shard,

        @Doc("Apply to this account") @Numeric @Nullable String account,
        @Doc("Apply to this strategy") @Numeric @Nullable String strategy)
        implements ScopedCommand {}
