package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.risk.Check;
import io.lockstep.statemachine.engine.risk.Scope;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Doc("The result of running the risk checks on an order without placing it")
public record OrderCheck(
        @JsonUnwrapped LogPoint point,
        boolean passes,
        @Doc("NONE if the order passes") RejectReason reason,
        String why,
        List<Step> checks,
        @Doc("Number of checks that did not run") int notReached,

        @Doc("Whether the deciding checks run only when the order triggers")
        boolean isCheckedAtTrigger,

        @Nullable String warning,
        @Doc("Absent if no price is known") @Nullable Estimate estimate) {
    @Doc("One risk check. observed and allowed are empty for a yes-or-no check")
    public record Step(Check check, String meaning, Scope scope, String observed, String allowed, boolean passed) {}

    @Doc("Expected value and fee in the settlement asset. The fee is absent if its rate is unknown")
    public record Estimate(
            String asset,
            Decimal value,
            Liquidity liquidity,
            @Nullable Decimal feePercent,
            @Nullable Decimal fee) {}
}
