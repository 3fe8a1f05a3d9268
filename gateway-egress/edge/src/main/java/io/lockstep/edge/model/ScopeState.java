package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.risk.TradingState;

@Doc("The trading state of a scope")
public record ScopeState(@JsonUnwrapped ScopeName scope, TradingState state) {}
