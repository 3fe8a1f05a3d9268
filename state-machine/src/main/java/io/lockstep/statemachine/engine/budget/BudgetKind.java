package io.lockstep.statemachine.engine.budget;

/** The kind of limit that a budget line sets. */
public enum BudgetKind {
    /** Gross exposure in one base asset. */
    ASSET,
    /** Gross exposure at some venues. */
    VENUE,
    /** Loss since midnight UTC. */
    DAILY_LOSS
}
