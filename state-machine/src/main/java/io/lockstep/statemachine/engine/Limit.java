package io.lockstep.statemachine.engine;

/**
 * A capacity that every member must share, because "full" is a rejection and so an output. Its number on the wire is
 * its place in this list, so new ones go to the end.
 */
public enum Limit {
    INSTRUMENTS(1_024, 65_000, "instrument numbers are below it"),
    SHARDS(1_024, 65_000, "shard numbers are below it"),
    ACCOUNTS(64, 65_000, "account numbers are below it"),
    STRATEGIES(256, 65_000, "strategy numbers are below it"),
    SOURCES(256, 65_000, "source numbers are below it"),
    SESSIONS(256, 65_000, "client sessions open at once"),
    OPEN_ORDERS(131_072, 16_777_216, "orders open at once"),
    ENDED_ORDERS(4_096, 1_048_576, "ended orders that are remembered, so that a late fill finds its order"),
    ATTEMPTS_PER_ORDER(65_535, 65_535, "attempts of one order"),
    DEPTH_LEVELS(1_000, 20_000, "price levels kept on each side of a book; since behaviour level 5 always the most"),
    TRADE_IDS(
            512,
            65_536,
            "trades remembered for each shard, and transactions for each account, to recognise repeated ones"),
    TIMERS(65_536, 16_777_216, "timers running at once"),
    PROPOSALS_PER_INPUT(1_024, 65_536, "proposals of one strategy for one input"),
    ASSETS(2_048, 65_000, "assets in the ledger"),
    LEDGER_ACCOUNTS(65_536, 1_048_576, "accounts in the ledger"),
    PENDING_CHANGES(64, 4_096, "changes waiting for a second person at once");

    private final long standard;
    private final long ceiling;
    private final String meaning;

    Limit(long standard, long ceiling, String meaning) {
        this.standard = standard;
        this.ceiling = ceiling;
        this.meaning = meaning;
    }

    /** One line for people. */
    public String meaning() {
        return meaning;
    }

    /** What holds until a LimitSet input says otherwise. */
    public long standard() {
        return standard;
    }

    /** What it can be raised to. */
    public long ceiling() {
        return ceiling;
    }
}
