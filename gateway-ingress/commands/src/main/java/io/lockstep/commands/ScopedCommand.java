package io.lockstep.commands;

import org.jspecify.annotations.Nullable;

/** A command that applies to at most one of a shard, an account and a strategy; without any, to the whole cell. */
public sealed interface ScopedCommand extends OperatorCommand
        permits CancelAll, HaltEntries, HaltTrading, SetLimit, SetTradingState {
    @Nullable
    String shard();

    @Nullable
    String account();

    @Nullable
    String strategy();
}
