package io.lockstep.archivetools.metrics;

import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import java.util.Locale;

/** The exit reason of a trade. */
public enum ExitType {
    /** A stop or stop-limit order. */
    STOP,
    TRAILING_STOP,
    /** A take-profit order, or the limit exit of a bracket, OTO or OCO. */
    TARGET,
    /** Any other order of the strategy. */
    SIGNAL,
    /** The venue closed the position. */
    LIQUIDATION,
    /** A backtest closed the position at its last price, because the instrument's data had ended. */
    DELISTING,
    /** The position was still open at the end of the test. */
    OPEN;

    /** The type of exit that a fill of this order would be. */
    public static ExitType of(SyntheticOrder order) {
        final ExitKind kind = ExitKind.of(order);
        return kind == null
                ? SIGNAL
                : switch (kind) {
                    case STOP_LOSS -> STOP;
                    case TRAILING_STOP -> TRAILING_STOP;
                    case TAKE_PROFIT -> TARGET;
                };
    }

    /** The name in reports, JSON and CSV files. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
