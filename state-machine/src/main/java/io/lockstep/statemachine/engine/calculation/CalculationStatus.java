package io.lockstep.statemachine.engine.calculation;

/** The outcome of a request. The schema describes each. */
public enum CalculationStatus {
    OK,
    FAILED,
    INVALID,
    TIMED_OUT,
    LATE
}
