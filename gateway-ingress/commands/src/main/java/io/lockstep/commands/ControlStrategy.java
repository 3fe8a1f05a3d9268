package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;
import io.lockstep.statemachine.engine.strategy.StrategyAction;

/** Starts, pauses, resumes, stops or exits a strategy. */
@Doc("Starts, pauses, resumes, stops or exits a strategy")
@Endpoint(
        method = "POST",
        path = "/v1/strategies/{strategy}/commands",
        right = "STRATEGIES",
        summary = "Start, pause or stop a strategy")
public record ControlStrategy(
        @Doc("The strategy's name or number") @InPath String strategy,
        @Doc("The action") StrategyAction action) implements OperatorCommand {}
