package io.lockstep.events.alerts;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.HedgeProblem;
import java.util.List;

/** Turns each {@link HedgeProblem} into an alert. A balanced position that only waits to trade raises none. */
record HedgeAlerts(EngineState state, ScopeLabels labels) {
    void addTo(List<Alert> alerts) {
        for (final HedgedPosition position : HedgeFigures.positions(state)) {
            HedgeProblem.of(state, position)
                    .filter(problem -> problem.kind() != HedgeProblem.Kind.BLOCKED)
                    .ifPresent(problem -> alerts.add(alert(position, problem)));
        }
    }

    private Alert alert(HedgedPosition position, HedgeProblem problem) {
        final boolean isUnhedged = problem.kind() == HedgeProblem.Kind.UNHEDGED;
        return new Alert(
                isUnhedged ? Topic.UNHEDGED_POSITION : Topic.HEDGE_BLOCKED,
                problem.first() + "/" + problem.owner(),
                isUnhedged ? Severity.CRITICAL : Severity.WARNING,
                labels.of(
                        List.of(position.first().shard(), position.second().shard()),
                        slot -> slot.strategyId() == position.ownerId()),
                problem.title(),
                problem.detail() + ".");
    }
}
