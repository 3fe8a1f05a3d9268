package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;

/** Cancels an order. */
@Doc("Cancels an order")
@Endpoint(method = "DELETE", path = "/v1/orders/{order}", right = "TRADE", summary = "Cancel an order")
public record CancelOrder(@Doc("The order's ID") @InPath long order) implements OperatorCommand {}
