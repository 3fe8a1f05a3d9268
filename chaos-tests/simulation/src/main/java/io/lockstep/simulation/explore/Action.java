package io.lockstep.simulation.explore;

/** The steps of a sequence. Commands have the options that a user gets by default. */
enum Action {
    BUY("submit BUY 2"),
    SELL("submit SELL 1"),
    STOP("submit SELL 2 --stop 950"),
    BRACKET("submit BUY 2 --price 990 --bracket-take-profit 1040 --bracket-stop 950"),
    OTO("submit BUY 2 --price 990 --oto-stop 950"),
    OCO("submit SELL 2 --price 1040 --oco-stop 950"),
    SET_STOP("set-stop 950"),
    CLOSE_PART("close --quantity 1"),
    CLOSE_SHARD("close --shard"),
    STRATEGY_LONG("the strategy buys 2 with a stop at 950"),
    STRATEGY_SHORT("the strategy sells 1 short with a stop at 1050"),
    STRATEGY_CLOSE("the strategy closes 1"),
    TOUCH_ENTRY("the price touches 990, where 1 lot trades"),
    TOUCH_TARGET("the price touches 1040, where 1 lot trades"),
    DIP("the price passes the stop, but not the backstop, and recovers"),
    GAP("the price passes the backstop, and recovers"),
    OUTSIDE_SALE("a sale outside Lockstep: 1 contract, or up to 3 unlocked coins"),
    HALT("an automatic halt"),
    KILL("kill"),
    KILL_FILE("a kill file is created"),
    RESUME("the halt, kill or kill file ends"),
    DELAY("the venue delays its responses"),
    RESPOND("the venue responds");

    final String description;

    Action(String description) {
        this.description = description;
    }
}
