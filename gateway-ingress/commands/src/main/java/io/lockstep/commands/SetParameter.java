package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;
import io.lockstep.commands.json.Numeric;

/** Sets a strategy parameter. */
@Doc("Sets a strategy parameter")
@Endpoint(
        method = "PUT",
        path = "/v1/strategies/{strategy}/parameters/{parameter}",
        right = "STRATEGIES",
        summary = "Set a strategy parameter")
public record SetParameter(
        @Doc("The strategy's name or number") @InPath String strategy,
        @Doc("The parameter's name") @InPath String parameter,

        @Doc("With a unit, such as 500ms, 0.1% or 0.01 BTC") @Numeric
        String value)
        implements OperatorCommand {}
