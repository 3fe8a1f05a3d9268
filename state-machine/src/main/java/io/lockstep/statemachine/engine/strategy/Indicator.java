package io.lockstep.statemachine.engine.strategy;

/** Something that needs a minimum of data before its value is meaningful. */
@FunctionalInterface
interface Indicator {
    /** Must not change any state: a backtest calls it between inputs. */
    boolean isReady();
}
