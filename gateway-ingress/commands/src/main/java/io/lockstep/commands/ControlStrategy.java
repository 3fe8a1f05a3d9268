package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.InPath;
import io.lockstep.statemachine.engine.strategy.StrategyAction;

/** Starts, pauses, resumes, stops or exits a strategy. */
@Doc("Starts, pauses, resumes, stops or exits a strategy")
public record ControlStrategy(
        @Doc("The strategy's name or number") @InPath String strategy,
        @Doc("The action") StrategyAction action) implements OperatorCommand {}
