package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import org.jspecify.annotations.Nullable;

@Doc("A risk scope. It has one of account, strategy and shard, or none for the whole cell")
public record ScopeName(
        @Doc("Display name") String scope,
        @Nullable String account,
        @Nullable String strategy,
        @Nullable String shard) {}
