package io.lockstep.statemachine.engine.time;

/** What a timer is for, and so what its subject is. */
public enum TimerKind {
    /** Subject: account id. */
    LEASE_EXPIRY,
    /** Subject: as StrategyTimer packs it. */
    STRATEGY,
    /** Subject: order id. */
    ORDER_EXPIRY,
    /** Subject: order id. */
    ORDER_SLICE,
    /** No subject: profit and loss of all scopes are reviewed. */
    RISK_REVIEW,
    /** Subject: shard id. */
    BACKSTOP_REVIEW,
    /** Subject: change id. */
    CHANGE_EXPIRY,
    /** Subject: a scope, as Supervision packs it. */
    HALT_END,
    /** Subject: the owner in the high half, and the first shard in the low half. */
    HEDGE_REVIEW
}
