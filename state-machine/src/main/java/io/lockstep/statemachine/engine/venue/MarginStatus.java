package io.lockstep.statemachine.engine.venue;

import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.MarginMode;

/**
 * A shard's margin settings, for queries and monitoring.
 *
 * @param leverage 0 if it is unknown
 * @param wantedLeverage 0 if none was requested
 * @param liquidationTicks an estimate; 0 if there is none
 */
public record MarginStatus(
        MarginMode mode,
        int leverage,
        MarginMode wantedMode,
        int wantedLeverage,
        boolean isPending,
        int code,
        long liquidationTicks) {

    /** Whether entries are rejected, because the venue does not have the requested settings. */
    public boolean differs() {
        return wantedLeverage > 0 && !isPending && (leverage != wantedLeverage || mode != wantedMode);
    }

    /** Whether the venue would liquidate the net position before an owner's stop or backstop triggers. */
    public boolean preempts(OwnedPosition position, long netLots) {
        return liquidationTicks > 0
                && Long.signum(netLots) == Long.signum(position.lots())
                && (isBeyond(position.stopTicks(), netLots)
                        || isBeyond(position.backstop().ticks(), netLots));
    }

    private boolean isBeyond(long ticks, long lots) {
        return ticks > 0 && Long.signum(lots) * (ticks - liquidationTicks) <= 0;
    }

    public String text() {
        final String actual = leverage == 0 ? "leverage unknown" : mode.name() + " margin, leverage " + leverage;
        return isPending || differs()
                ? actual + "; " + wantedMode.name() + " " + wantedLeverage + " is requested, " + outcome()
                : actual;
    }

    private String outcome() {
        return switch (code) {
            case 0 -> isPending ? "and not confirmed yet" : "but the setting has changed at the venue";
            case LeverageRequest.ABOVE_LIMIT -> "which needs a MAX_LEVERAGE of at least " + wantedLeverage;
            case LeverageRequest.MODE_IN_USE -> "but the mode cannot change with open positions or orders";
            default -> "but the venue rejected it with the code " + code;
        };
    }
}
