package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import io.lockstep.statemachine.engine.Limit;

/** Raises a capacity of the engine. It can never be lowered again. */
@Doc("Raises a capacity of the engine. It can never be lowered again")
@Endpoint(method = "PUT", path = "/v1/capacities", right = "CLUSTER", summary = "Raise a capacity of the engine")
public record RaiseCapacity(
        @Doc("The capacity") Limit capacity,
        @Doc("The new size") @Numeric String value) implements OperatorCommand {}
