package io.lockstep.statemachine.engine.risk;

/** What waits for a second person. */
public enum ChangeKind {
    /** More is to be permitted in a scope. */
    TRADING_STATE,
    /** A limit of a scope is to be looser. */
    RISK_LIMIT,
    /** Limits of a shard that are set together are to be looser. */
    SHARD_LIMITS,
    /** A correction of the ledger. */
    ADJUSTMENT,
    /** A correction of a wallet or position, with a reason. */
    CORRECTION,
    /** A wallet's tolerance is to be raised. */
    TOLERANCE,
    /** A shard's margin mode or leverage. */
    MARGIN,
    MARGIN_BRACKETS,
    REPORTING_ASSET,
    /** A shard's margin mode or leverage at the venue. */
    LEVERAGE,
    /** The shards that one cause has halted resume, with any accepted balances. */
    RESUMPTION,
    /** A holding becomes an owner's position. */
    ADOPTION
}
