package io.lockstep.archivetools.metrics;

import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.util.Locale;

/** The exit reason of a trade. */
public enum ExitType {
    /** A stop, stop-limit or trailing stop order. */
    STOP,
    /** A take-profit order, or the limit exit of a bracket, OTO or OCO. */
    TARGET,
    /** Any other order of the strategy. */
    SIGNAL,
    /** The venue closed the position. */
    LIQUIDATION,
    /** The position was still open at the end of the test. */
    OPEN;

    /** The type of exit that a fill of this order would be. */
    public static ExitType of(SyntheticOrder order) {
        return switch (order.terms().type()) {
            case STOP_MARKET, STOP_LIMIT, TRAILING_STOP -> STOP;
            case TAKE_PROFIT_MARKET, TAKE_PROFIT_LIMIT -> TARGET;
            case LIMIT -> order.parentId() != SyntheticOrder.NONE || order.listKind() == ListKind.OCO ? TARGET : SIGNAL;
            case MARKET -> SIGNAL;
        };
    }

    /** The name in reports, JSON and CSV files. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
