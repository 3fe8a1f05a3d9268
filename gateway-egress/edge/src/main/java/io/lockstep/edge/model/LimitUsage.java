package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import org.jspecify.annotations.Nullable;

@Doc("A risk limit and its utilisation")
public record LimitUsage(
        @JsonUnwrapped ScopeName scope,
        RiskLimit limit,
        String meaning,
        Decimal value,
        @Doc("Unit of value and used") String unit,

        @Doc("Absent if it is unknown or does not apply") @Nullable
        Decimal used) {}
