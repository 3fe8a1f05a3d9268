package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Halts trading in a scope: cancels its open orders and rejects new ones. */
@Doc("Halts trading in a scope: cancels its open orders and rejects new ones")
public record HaltTrading(
        @Doc("Apply to this shard. Without shard, account and strategy the command applies to the whole cell")
        @Numeric
        @Nullable
        String shard,

        @Doc("Apply to this account") @Numeric @Nullable String account,
        @Doc("Apply to this strategy") @Numeric @Nullable String strategy,

        @Doc("Also close all positions at market, even on stale prices. Needs the right trade; not with strategy")
        boolean flatten)
        implements ScopedCommand {}
