package io.lockstep.simulation.engine;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.BudgetUse;
import io.lockstep.statemachine.engine.risk.LimitUse;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.sum.Summation;
import java.util.List;

/** Compares one engine's incremental sums with sums that visit every shard, in all scopes and whether or not a limit is set. */
final class SumComparison {
    private static final List<RiskLimit> LIMITS = List.of(
            RiskLimit.GROSS_EXPOSURE_UNITS,
            RiskLimit.NET_EXPOSURE_UNITS,
            RiskLimit.FUNDS_UNITS,
            RiskLimit.MARGIN_USE_PPM);
    private static final BudgetLine ALL_VENUES = new BudgetLine(BudgetKind.VENUE, "all", -1, 0, 0, 0, 0);

    private final EngineState state;
    private final LimitUse incremental;
    private final LimitUse scanning;
    private final BudgetUse budget;
    private final Margins margins;

    SumComparison(EngineState state) {
        this.state = state;
        final Summation sums = state.valuation().sums();
        incremental = new LimitUse(state, sums);
        scanning = new LimitUse(state);
        budget = new BudgetUse(state.valuation(), state.scopes().budget(), sums);
        margins = new Margins(state.valuation(), sums);
    }

    /** False after a restore from a snapshot, which creates a new engine. */
    boolean isOf(EngineState other) {
        return state.valuation().equals(other.valuation());
    }

    /** Incremental, as in the engine's own checks. */
    Margins margins() {
        return margins;
    }

    void compare(Differences differences) {
        final Slots<RiskScope> scopes = state.scopes().all();
        for (int i = 0; i < scopes.end(); i++) {
            final RiskScope scope = scopes.get(i);
            for (RiskLimit limit : LIMITS) {
                differences.equal(limit.name(), scope.kind(), incremental.of(scope, limit), scanning.of(scope, limit));
            }
            differences.equal("PnL", scope.kind(), incremental.profitUnits(scope), scanning.profitUnits(scope));
        }
        differences.equal("exposure", "the budget", budget.of(ALL_VENUES), new BudgetUse(state).of(ALL_VENUES));
    }
}
