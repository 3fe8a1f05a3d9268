package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Raises the behaviour level. It can never be lowered again. */
@Doc("Raises the behaviour level. It can never be lowered again")
@Endpoint(method = "PUT", path = "/v1/behaviour-level", right = "CLUSTER", summary = "Raise the behaviour level")
public record RaiseLevel(
        @Doc("Default: the highest level that every member supports") @Numeric @Nullable
        String level) implements OperatorCommand {}
