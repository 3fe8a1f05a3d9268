package io.lockstep.statemachine.engine.risk;

/** Why a trading state changed. */
public enum StateCause {
    /** An operator said so. */
    COMMAND,
    /** The venue's balance or position is not the ledger's. */
    DIFFERENCE,
    /** The venue liquidated or deleveraged a position. */
    EXCHANGE_MADE_FILL,
    /** The ledger cannot hold what happened. */
    LEDGER_FULL,
    /** More was lost since midnight than the limit says. */
    DAILY_LOSS,
    /** More was lost since the highest profit than the limit says. */
    DRAWDOWN,
    /** More fills in a window than the limit says. */
    REPEATED_EXECUTIONS,
    /** The gateway's own last check was breached. */
    GATE_CLOSED,
    /** The log has lost its end, or may have: it was restored from a backup, or its members lost power. */
    LOG_LOSS,
    /** A gateway started with an empty send journal under an id that was used before. */
    SEND_JOURNAL_LOSS,
    /** The venue has repeatedly rejected or cancelled a backstop. */
    BACKSTOP_MISSING,
    /** The engine's rules kept changing orders, or firing timers, within one input, which is a defect. */
    PASS_LIMIT
}
