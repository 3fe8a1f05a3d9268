package io.lockstep.statemachine.engine;

/**
 * Why an input, a proposal or an amendment was not carried out. Its number on the wire is its place in this list, so
 * new reasons go to the end.
 */
public enum RejectReason {
    NONE("accepted"),

    MALFORMED("the bytes are not a message of this schema"),
    NOT_AUTHORISED("the session's role may not send this, or the source belongs to another session"),
    SEQUENCE_GAP("an earlier input of this source is missing"),
    UNKNOWN_SOURCE("the session has not declared its source"),
    CAPACITY("a capacity of the engine is exhausted"),
    INVALID_VALUE("a value is out of its range"),
    CONFLICTING_DEFINITION("this id already has a different definition"),
    UNKNOWN_INSTRUMENT("no such instrument"),
    UNKNOWN_SHARD("no such shard"),
    UNKNOWN_ACCOUNT("no shard of this account"),
    UNKNOWN_STRATEGY("no such strategy, or no such kind of strategy"),
    UNKNOWN_PARAMETER("the strategy has no such parameter or calculation"),
    UNKNOWN_ORDER("no such order, or it has ended"),
    WRONG_STATE("not allowed in the target's current state"),
    OUT_OF_SEQUENCE("older than the data already applied"),
    CROSSED("the bid is not below the ask"),
    NOT_LEASE_HOLDER("only the gateway that holds the account's lease may send this"),
    DUPLICATE_FILL("this trade is already booked"),
    IMPOSSIBLE_TRANSITION("not a valid transition from the order's current state"),

    HALTED("trading is halted in one of the order's scopes"),
    NO_LIMITS("the shard has no risk limits"),
    NO_GATEWAY("no gateway holds the account's lease"),
    SHARD_IN_DOUBT("the outcome of an order on the shard is unknown: no new risk until it is known"),
    PRICE_STEP("the price is not positive or not a multiple of the price step"),
    QUANTITY_STEP("the quantity is not positive or not a multiple of the quantity step"),
    QUANTITY_BELOW_MINIMUM("below the instrument's minimum quantity"),
    QUANTITY_ABOVE_MAXIMUM("above the shard's or the instrument's maximum quantity"),
    STALE_BOOK("the market data is missing or too old"),
    PRICE_COLLAR("the price is outside the price collar around the market"),
    NOTIONAL_BELOW_MINIMUM("below the instrument's minimum notional"),
    NOTIONAL_ABOVE_MAXIMUM("above the shard's maximum notional"),
    POSITION_LIMIT("position and open orders together would exceed the limit"),
    ORDER_RATE("too many orders in the time window"),
    ATTEMPTS_EXHAUSTED("the order has used all its attempts"),
    TOO_MANY_PROPOSALS("one input led to too many proposals"),
    DUPLICATE_BOOKING("this venue transaction is already booked"),
    INSTRUMENT_CLOSED("the venue takes no new orders on the instrument, or it has expired"),
    PRICE_BAND("outside the venue's own price band"),
    POSITION_SIDE("the shard's position would be on the wrong side of zero"),
    REDUCING("only orders that reduce a position are allowed now"),
    UNKNOWN_SCOPE("no such account, strategy or shard"),
    INVALID_LIST("these orders cannot be combined like this"),
    LIST_ENDED("another order of its list has ended it"),
    EXPIRY_PASSED("its expiry time has passed, or is missing"),
    TRIGGER_PRICE("the trigger price is not positive, not a multiple of the price step, or already reached"),
    REDUCE_ONLY("a reduce-only order would not make the position smaller"),
    SELF_TRADE("it would trade with one of our own orders"),
    DUPLICATE_ORDER("an identical order was placed within the duplicate window"),
    OPEN_ORDERS("too many open orders"),
    CANCEL_RATE("too many cancels in the time window"),
    GROSS_EXPOSURE("gross exposure would exceed its limit"),
    NET_EXPOSURE("net exposure would exceed its limit"),
    STALE_VALUATION("a limit on an amount applies, but a price for its valuation is missing or stale"),
    BALANCE("insufficient balance for the order"),
    MARGIN("the margin needed would exceed the equity, or its limit"),
    LIQUIDATION_DISTANCE("a position is closer to liquidation than allowed"),
    FUNDS("insufficient allocated funds"),
    SECOND_PERSON("it loosens a limit or trading state: it waits until a second person approves"),
    SAME_PERSON("you cannot approve your own change"),
    UNKNOWN_CHANGE("no such change is waiting"),
    NUMBER_TAKEN("another process of the same source has used this number; not applied"),
    NUMBER_FORGOTTEN("unknown whether it was applied: too many processes have written for this source since"),
    OTHER_TARGET("in this cell, the id belongs to a different name"),
    LEVEL_UNKNOWN("a member's build does not support the behaviour level, or has not reported its version yet"),
    PRICES_NOT_LIVE("the account is live, but the prices do not come from the exchange: only reducing orders pass"),
    MARGIN_UNKNOWN(
            "a margin limit needs the venue's leverage, brackets and wallet balance, which no gateway has reported yet; start the account's gateway"),
    LIMIT_NOT_APPLICABLE(
            "the limit has no effect in this scope: margin limits need a derivative shard, DIFFERENCE_UNITS needs an account"),
    MIXED_ASSETS(
            "a limit on an amount would add up shards that settle in different assets; set it per account, strategy or shard instead"),
    SEND_DEADLINE(
            "not sent: it reached the gateway after its deadline (place-within), for example during a leader change"),
    GATEWAY_FAILOVER("not sent: the gateway was stopping, restarting or taking over"),
    VENUE_UNREACHABLE("not sent: the connection to the venue was down, or the request was lost on the way"),
    VENUE_RATE_LIMIT("not sent: it would have exceeded the venue's rate limit"),
    GATEWAY_BLOCKED(
            "not sent: a kill file, the gateway's last check or its full disk blocked it; see the gateway's log"),
    NO_BUDGET(
            "the budget from the firm's risk service has expired, or does not include the account: only reducing orders pass"),
    FIRM_EXPOSURE("exposure in the asset, or at the venue, would exceed the cell's share of the firm's limit"),
    FIRM_LOSS("the cell's daily loss has reached its share of the firm's limit: only reducing orders pass"),
    UNOWNED_POSITION("the shard has a recovered position without an owner: assign or close it");

    private final String meaning;

    RejectReason(String meaning) {
        this.meaning = meaning;
    }

    /** One line for people. */
    public String meaning() {
        return meaning;
    }
}
