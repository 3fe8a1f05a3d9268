package io.lockstep.statemachine.engine.strategy;

/** An operator's command to a strategy. */
public enum StrategyAction {
    START,
    /** Cancels its orders, and resets its variables unless it is a portfolio strategy. */
    STOP,
    /** Cancels its orders, and keeps its variables. */
    PAUSE,
    RESUME,
    /** Lets it close its positions in its own way, and then stops it. */
    GRACEFUL_EXIT,
    /** Like {@link #GRACEFUL_EXIT}, but at once and at market. */
    FORCE_EXIT
}
