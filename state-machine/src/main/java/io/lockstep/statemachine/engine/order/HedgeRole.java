package io.lockstep.statemachine.engine.order;

/** What an order of the engine does for a hedged position. Snapshots store the ordinal in two bits. */
public enum HedgeRole {
    NONE,
    /** Moves the first leg toward the target. */
    SLICE,
    /** Reduces an imbalance, on either leg. */
    HEDGE,
    /** The hedge that an open order of the first leg will need. It is only checked, and never sent. */
    PLANNED_HEDGE
}
