package io.lockstep.statemachine.engine.budget;

/** What a line of a budget limits. */
public enum BudgetKind {
    /** Gross exposure in one base asset. */
    ASSET,
    /** Gross exposure at some venues. */
    VENUE,
    /** Loss since midnight UTC. */
    DAILY_LOSS
}
