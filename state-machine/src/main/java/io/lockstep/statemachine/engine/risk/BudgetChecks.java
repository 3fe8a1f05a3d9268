package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.BudgetUse;
import io.lockstep.statemachine.engine.time.EngineClock;

/** Checks an order that does not only reduce a position against the cell's share of the firm's limits. */
final class BudgetChecks {
    private final EngineClock clock;
    private final Budget budget;
    private final BudgetUse use;
    private final Checks checks;

    BudgetChecks(EngineClock clock, Budget budget, BudgetUse use, Checks checks) {
        this.clock = clock;
        this.budget = budget;
        this.use = use;
        this.checks = checks;
    }

    boolean isValidFor(Shard shard) {
        return clock.nowNs() < budget.expiresNs(shard.account().accountId());
    }

    /** Every attempt requires an unexpired budget whose loss limit is not reached. */
    RejectReason checkAttempt(CheckedOrder order) {
        if (!budget.isRequired() || order.reduces()) {
            return RejectReason.NONE;
        }
        final boolean isValid = isValidFor(order.shard());
        if (!checks.show(Check.FIRM_BUDGET, Scope.TOTAL, isValid ? 1 : 0, 1, isValid)) {
            return RejectReason.NO_BUDGET;
        }
        final long loss = budget.lossUnits();
        for (BudgetLine line : budget.grant().lines()) {
            if (line.kind() == BudgetKind.DAILY_LOSS
                    && !checks.show(Check.FIRM_LOSS, Scope.TOTAL, loss, line.units(), loss < line.units())) {
                return RejectReason.FIRM_LOSS;
            }
        }
        return RejectReason.NONE;
    }

    RejectReason checkExposure(CheckedOrder order) {
        if (!budget.isRequired() || order.reduces()) {
            return RejectReason.NONE;
        }
        for (BudgetLine line : budget.grant().lines()) {
            if (line.covers(order.shard().instrument())) {
                final long units = use.exposureUnits(line, order.shard(), order.side(), order.additionalLots());
                final boolean isKnown = units != Money.OVERFLOW;
                if (!checks.show(
                        Check.FIRM_EXPOSURE, Scope.TOTAL, units, line.units(), isKnown && units <= line.units())) {
                    return isKnown ? RejectReason.FIRM_EXPOSURE : RejectReason.STALE_VALUATION;
                }
            }
        }
        return RejectReason.NONE;
    }
}
