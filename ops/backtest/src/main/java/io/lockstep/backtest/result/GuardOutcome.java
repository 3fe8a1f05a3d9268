package io.lockstep.backtest.result;

/**
 * What the liquidation guard did in one hedged trade. A time is 0 if its event did not happen.
 *
 * @param guardedNs when the guard began to close both legs, before any liquidation
 * @param liquidatedNs when a venue liquidated a leg
 * @param liquidatedShard that leg, or empty
 * @param checkedNs when the guard began, or else the last sample before the liquidation
 * @param checkedDistance the distance to liquidation at that time, as a ratio
 */
public record GuardOutcome(
        long guardedNs, long liquidatedNs, String liquidatedShard, long checkedNs, double checkedDistance) {
    static final GuardOutcome NONE = new GuardOutcome(0, 0, "", 0, Double.NaN);

    public boolean isLiquidated() {
        return liquidatedNs != 0;
    }

    /** Whether the guard acted, and no leg was liquidated. */
    public boolean isSaved() {
        return guardedNs != 0 && !isLiquidated();
    }
}
