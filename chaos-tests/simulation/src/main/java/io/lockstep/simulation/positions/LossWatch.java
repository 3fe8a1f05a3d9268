package io.lockstep.simulation.positions;

import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingStateChangedDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.risk.Portfolio;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.util.HashMap;
import java.util.Map;

/** Checks {@link Checker#LIMITED} with the PnL that {@link PnlWatch} has counted. Losses are reviewed once a second from the first limit on, and no world reaches midnight. */
final class LossWatch {
    private static final long ROUNDING_UNITS = 1_000;

    private record Key(Scope kind, int id) {}

    private record Baseline(long startUnits, long peakUnits) {}

    private final ClusterObserver observer;
    private final PnlWatch pnl;
    private final Map<Key, Baseline> baselines = new HashMap<>();
    private long reviewNs = Long.MAX_VALUE;

    LossWatch(ClusterObserver observer, PnlWatch pnl) {
        this.observer = observer;
        this.pnl = pnl;
    }

    boolean isDue(EngineState state) {
        return state.clock().nowNs() >= reviewNs;
    }

    void onStep(Step step) {
        final boolean isDue = isDue(step.state());
        final Slots<RiskScope> scopes = step.state().scopes().all();
        for (int i = 0; i < scopes.end(); i++) {
            final RiskScope scope = scopes.get(i);
            final boolean isReviewed = scope.limits().has(RiskLimit.DAILY_LOSS_UNITS)
                    || scope.limits().has(RiskLimit.DRAWDOWN_UNITS)
                    || scope.limits().has(RiskLimit.BUDGET_LIFETIME_NS);
            if (!step.isChecked() && scope.day() != RiskScope.NO_DAY) {
                adopt(scope, step.state());
            } else if (isDue && isReviewed) {
                review(scope, step);
            }
            if (isDue || (isReviewed && reviewNs == Long.MAX_VALUE)) {
                reviewNs = step.state().clock().nowNs() + VirtualTime.SECOND;
            }
        }
    }

    /** The losses that an earlier behaviour level has counted continue to count. */
    private void adopt(RiskScope scope, EngineState state) {
        final long shiftUnits = pnlUnits(scope, state) - new Portfolio(state).profitUnits(scope, true);
        baselines.put(
                new Key(scope.kind(), scope.id()),
                new Baseline(scope.dayStartUnits() + shiftUnits, scope.peakUnits() + shiftUnits));
    }

    private void review(RiskScope scope, Step step) {
        final long units = pnlUnits(scope, step.state());
        final Baseline baseline = baselines.merge(
                new Key(scope.kind(), scope.id()),
                new Baseline(units, units),
                (old, _) -> new Baseline(old.startUnits, Math.max(old.peakUnits, units)));
        check(scope, RiskLimit.DAILY_LOSS_UNITS, StateCause.DAILY_LOSS, baseline.startUnits - units, step);
        check(scope, RiskLimit.DRAWDOWN_UNITS, StateCause.DRAWDOWN, baseline.peakUnits - units, step);
    }

    private void check(RiskScope scope, RiskLimit limit, StateCause cause, long lossUnits, Step step) {
        final long maxUnits = scope.limits().has(limit) ? scope.limits().of(limit) : Long.MAX_VALUE;
        final boolean hasTripped = step.output(
                        new TradingStateChangedDecoder(),
                        each -> each.cause() == cause
                                && each.scopeKind().name().equals(scope.kind().name())
                                && each.scopeId() == scope.id())
                .isPresent();
        if (hasTripped
                ? lossUnits + ROUNDING_UNITS < maxUnits
                : lossUnits - ROUNDING_UNITS > maxUnits && scope.state() != TradingState.HALTED) {
            observer.onViolation(
                    Checker.LIMITED,
                    scope.kind() + " " + scope.id() + (hasTripped ? " is halted" : " trades on") + " after a loss of "
                            + lossUnits + ", although " + limit + " is " + maxUnits);
        }
    }

    private long pnlUnits(RiskScope scope, EngineState state) {
        return Owner.ALL.stream()
                .filter(each -> each.isIn(scope.kind(), scope.id()))
                .mapToLong(each -> pnl.pnlUnits(each, state))
                .sum();
    }
}
