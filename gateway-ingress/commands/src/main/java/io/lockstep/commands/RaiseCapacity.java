package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Numeric;
import io.lockstep.statemachine.engine.Limit;

/** Raises a capacity of the engine. It can never be lowered again. */
@Doc("Raises a capacity of the engine. It can never be lowered again")
public record RaiseCapacity(
        @Doc("The capacity") Limit capacity,
        @Doc("The new size") @Numeric String value) implements OperatorCommand {}
