package io.lockstep.statemachine.engine.strategy;

/** The lifecycle of a strategy. */
public enum StrategyState {
    STOPPED,
    RUNNING,
    PAUSED,
    /** It threw an exception, and its orders were cancelled. START runs it again. */
    FAULTED,
    /** It is closing its positions. It still receives events, and stops afterwards. */
    EXITING
}
