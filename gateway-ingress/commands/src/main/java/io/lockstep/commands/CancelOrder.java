package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.InPath;

/** Cancels an order. */
@Doc("Cancels an order")
public record CancelOrder(@Doc("The order's ID") @InPath long order) implements OperatorCommand {}
