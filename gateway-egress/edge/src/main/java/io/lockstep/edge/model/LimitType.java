package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.risk.RiskLimit;

@Doc("A risk limit that can be added to a scope")
public record LimitType(
        RiskLimit limit,
        String meaning,
        String unit,
        @Doc("The formats that a value may have") String accepts) {}
