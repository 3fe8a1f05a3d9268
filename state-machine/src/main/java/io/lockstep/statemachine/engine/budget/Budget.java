package io.lockstep.statemachine.engine.budget;

import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskLimits;

/** The cell's current budget. It applies while the cell has the limit {@link RiskLimit#BUDGET_LIFETIME_NS}. */
public final class Budget {
    private final RiskLimits cellLimits;
    private Grant grant = Grant.none();
    private long serial;
    private long lossUnits;
    private boolean isExpiryReported;

    public Budget(RiskLimits cellLimits) {
        this.cellLimits = cellLimits;
    }

    public boolean isRequired() {
        return cellLimits.has(RiskLimit.BUDGET_LIFETIME_NS);
    }

    /** Whether the cell has ever had to do with budgets. */
    public boolean isInUse() {
        return serial > 0 || isExpiryReported || isRequired();
    }

    public Grant grant() {
        return grant;
    }

    /** The number of grants so far. */
    public long serial() {
        return serial;
    }

    /** 0 before the first grant; {@link Long#MAX_VALUE} if the cell needs no budget. */
    public long expiresNs() {
        if (!isRequired()) {
            return Long.MAX_VALUE;
        }
        return serial == 0 ? 0 : grant.observedNs() + cellLimits.of(RiskLimit.BUDGET_LIFETIME_NS);
    }

    /** Until when an account may take new risk; 0 if the budget does not include it. */
    public long expiresNs(int accountId) {
        return !isRequired() || grant.includes(accountId) ? expiresNs() : 0;
    }

    /** The cell's loss since midnight UTC at the last review; 0 if it has a profit. */
    public long lossUnits() {
        return lossUnits;
    }

    public void setLossUnits(long units) {
        lossUnits = Math.clamp(units, 0, BudgetLine.MAX_UNITS);
    }

    public boolean isExpiryReported() {
        return isExpiryReported;
    }

    public void setExpiryReported(boolean isReported) {
        isExpiryReported = isReported;
    }

    /** Also for snapshots. */
    public void set(long newSerial, Grant newGrant) {
        serial = newSerial;
        grant = newGrant;
    }
}
