package io.lockstep.statemachine.engine;

/**
 * Why an input, a proposal or an amendment was not carried out. Its number on the wire is its place in this list, so
 * new reasons go to the end.
 */
public enum RejectReason {
    NONE("accepted"),

    MALFORMED(
            "the bytes are not a message of this schema",
            "Run the same build on all members, then run lockstep command upgrade."),
    NOT_AUTHORISED(
            "the session's role may not send this, or the source belongs to another session",
            "Use a principal whose role is OPERATOR."),
    SEQUENCE_GAP("an earlier input of this source is missing"),
    UNKNOWN_SOURCE("the session has not declared its source"),
    CAPACITY("a capacity of the engine is exhausted", "Raise the capacity that is used up."),
    INVALID_VALUE(
            "a value is out of its range", "Check the value's range, and that the setting applies to this scope."),
    CONFLICTING_DEFINITION(
            "this id already has a different definition", "Choose an unused number: a definition cannot be changed."),
    UNKNOWN_INSTRUMENT("no such instrument"),
    UNKNOWN_SHARD("no such shard", "Check its name or number."),
    UNKNOWN_ACCOUNT("no shard of this account", "Check its name or number."),
    UNKNOWN_STRATEGY("no such strategy, or no such kind of strategy"),
    UNKNOWN_PARAMETER("the strategy has no such parameter or calculation"),
    UNKNOWN_ORDER(
            "no such order, or it has ended",
            "Check the order's ID. A backstop ends with its stop, and cannot be changed by its own ID."),
    WRONG_STATE("not allowed in the target's current state", "Check the current state of the order or strategy."),
    OUT_OF_SEQUENCE("older than the data already applied"),
    CROSSED("the bid is not below the ask"),
    NOT_LEASE_HOLDER("only the gateway that holds the account's lease may send this"),
    DUPLICATE_FILL("this trade is already booked"),
    IMPOSSIBLE_TRANSITION("not a valid transition from the order's current state"),

    HALTED("trading is halted in one of the order's scopes", "Resume trading first; this needs four-eyes approval."),
    NO_LIMITS("the shard has no risk limits", "Set the shard's limits in cell.conf and run lockstep apply."),
    NO_GATEWAY("no gateway holds the account's lease", "Start an order gateway for the account."),
    SHARD_IN_DOUBT(
            "the outcome of an order on the shard is unknown: no new risk until it is known",
            "Wait until the gateway has resolved the order in doubt, or send a reduce-only order."),
    PRICE_STEP(
            "the price is not positive or not a multiple of the price step",
            "Round the price to the instrument's price step."),
    QUANTITY_STEP(
            "the quantity is not positive or not a multiple of the quantity step",
            "Round the quantity to the instrument's quantity step."),
    QUANTITY_BELOW_MINIMUM("below the instrument's minimum quantity", "Increase the quantity."),
    QUANTITY_ABOVE_MAXIMUM(
            "above the shard's or the instrument's maximum quantity", "Split the order, or raise the shard's limit."),
    STALE_BOOK(
            "the market data is missing or too old",
            "Check that the market data feed is running and synchronised, and that no member's disk is nearly full: the cell then drops market data."),
    PRICE_COLLAR("the price is outside the price collar around the market", "Choose a price closer to the market."),
    NOTIONAL_BELOW_MINIMUM("below the instrument's minimum notional", "Increase the quantity."),
    NOTIONAL_ABOVE_MAXIMUM(
            "above the shard's maximum notional, or above 92 billion coins",
            "Split the order, or raise the shard's limit. No position can exceed 92 billion coins."),
    POSITION_LIMIT(
            "position and open orders together would exceed the limit",
            "Reduce the quantity, cancel open orders, or raise the limit."),
    ORDER_RATE("too many orders in the time window", "Wait until the limit's time window has passed, then try again."),
    ATTEMPTS_EXHAUSTED("the order has used all its attempts"),
    TOO_MANY_PROPOSALS("one input led to too many proposals"),
    DUPLICATE_BOOKING("this venue transaction is already booked"),
    INSTRUMENT_CLOSED(
            "the venue takes no new orders on the instrument, or it has expired",
            "Wait until the exchange opens the instrument again."),
    PRICE_BAND("outside the venue's own price band", "Choose a price closer to the market."),
    POSITION_SIDE(
            "the shard's position would be on the wrong side of zero",
            "Choose the side opposite to the position, and at most its quantity."),
    REDUCING(
            "only orders that reduce a position are allowed now",
            "Resume trading first; this needs four-eyes approval."),
    UNKNOWN_SCOPE("no such account, strategy or shard", "Check its name or number."),
    INVALID_LIST("these orders cannot be combined like this"),
    LIST_ENDED("another order of its list has ended it"),
    EXPIRY_PASSED("its expiry time has passed, or is missing", "Choose a later expiry."),
    TRIGGER_PRICE(
            "the trigger price is not positive, not a multiple of the price step, or already reached",
            "Choose a trigger price on the price step that the market has not reached yet."),
    REDUCE_ONLY(
            "a reduce-only order would not make the position smaller",
            "Choose the side opposite to the position, and at most its quantity."),
    SELF_TRADE(
            "it would trade with one of our own orders",
            "Cancel the resting order on the other side, or choose a price that does not cross it."),
    DUPLICATE_ORDER(
            "an identical order was placed within the duplicate window",
            "Wait until the limit's time window has passed, then try again."),
    OPEN_ORDERS("too many open orders", "Cancel open orders, or raise the limit."),
    CANCEL_RATE(
            "too many cancels in the time window", "Wait until the limit's time window has passed, then try again."),
    GROSS_EXPOSURE(
            "gross exposure would exceed its limit", "Reduce the quantity, cancel open orders, or raise the limit."),
    NET_EXPOSURE("net exposure would exceed its limit", "Reduce the quantity, cancel open orders, or raise the limit."),
    STALE_VALUATION(
            "a limit on an amount applies, but a price for its valuation is missing or stale",
            "Check that the market data feed is running and synchronised, and that no member's disk is nearly full: the cell then drops market data."),
    BALANCE("insufficient balance for the order", "Reduce the quantity or the position, or deposit funds."),
    MARGIN(
            "the margin needed would exceed the equity, or its limit",
            "Reduce the quantity or the position, or deposit funds."),
    LIQUIDATION_DISTANCE(
            "a position is closer to liquidation than allowed",
            "Reduce the quantity or the position, or deposit funds."),
    FUNDS("insufficient allocated funds", "Reduce the quantity, cancel open orders, or raise the limit."),
    SECOND_PERSON("it loosens a limit or trading state: it waits until a second person approves"),
    SAME_PERSON("you cannot approve your own change", "Ask another operator to approve the change."),
    UNKNOWN_CHANGE(
            "no such change is waiting",
            "Check the list of changes that are pending approval. A later kill or a tighter limit may have dropped it."),
    NUMBER_TAKEN("another process of the same source has used this number; not applied"),
    NUMBER_FORGOTTEN("unknown whether it was applied: too many processes have written for this source since"),
    OTHER_TARGET("in this cell, the id belongs to a different name"),
    LEVEL_UNKNOWN(
            "a member's build does not support the behaviour level, or has not reported its version yet",
            "Run the same build on all members, then run lockstep command upgrade."),
    PRICES_NOT_LIVE(
            "the account is live, but the prices do not come from the exchange: only reducing orders pass",
            "Connect the feed to the live exchange."),
    MARGIN_UNKNOWN(
            "a margin limit needs the venue's leverage, brackets and wallet balance, which no gateway has reported yet; start the account's gateway",
            "Start the account's gateway, and try again when it has reported the margin settings."),
    LIMIT_NOT_APPLICABLE(
            "the limit has no effect in this scope: margin limits need a derivative shard, DIFFERENCE_UNITS needs an account",
            "Set the limit on another scope."),
    MIXED_ASSETS(
            "a limit on an amount would add up shards that settle in different assets; set it per account, strategy or shard instead",
            "Set the limit on a narrower scope, or set a reporting asset."),
    SEND_DEADLINE(
            "not sent: it reached the gateway after its deadline (place-within), for example during a leader change"),
    GATEWAY_FAILOVER("not sent: the gateway was stopping, restarting or taking over"),
    VENUE_UNREACHABLE("not sent: the connection to the venue was down, or the request was lost on the way"),
    VENUE_RATE_LIMIT("not sent: it would have exceeded the venue's rate limit"),
    GATEWAY_BLOCKED(
            "not sent: a kill file, the gateway's last check, its full disk or unreadable account data blocked it; see the gateway's log"),
    NO_BUDGET(
            "the budget from the firm's risk service has expired, or does not include the account: only reducing orders pass",
            "Check the firm's risk service: lockstep risk status."),
    FIRM_EXPOSURE(
            "exposure in the asset, or at the venue, would exceed the cell's share of the firm's limit",
            "Reduce positions, or raise the firm's limit: see lockstep risk status."),
    FIRM_LOSS(
            "the cell's daily loss has reached its share of the firm's limit: only reducing orders pass",
            "Reduce positions, or raise the firm's limit: see lockstep risk status."),
    UNOWNED_POSITION("the shard has a recovered position without an owner: assign or close it"),
    OPPOSITE_POSITION(
            "a manual stop, target or entry with exits would reduce a strategy's position",
            "Trade on another account, or close that position first. To reduce it, submit a plain order."),
    SIGNAL_DUPLICATE(
            "the hook has already received a signal with this time for the instrument",
            "Give different signals of the same second a rising sequence."),
    SIGNAL_REORDERED("the hook has already received a later signal for the instrument"),
    SIGNAL_LATE(
            "the signal is older than maxSignalAgeNs, or from before the hook's start or a restore",
            "Send the time of the alert, not of its bar."),
    SIGNAL_IN_FUTURE(
            "the signal's time is more than 2 s ahead of the cell's clock", "Check the time zone and both clocks."),
    SIGNAL_TOO_LARGE(
            "the target is worth more than the hook's maxPositionUnits",
            "Send a smaller position, or raise the parameter."),
    SIGNAL_UNPROTECTED(
            "the target has no stop, or the market has already passed its stop or take-profit",
            "Send a stop below the price for a long position, and above it for a short one."),
    SHARED_BACKSTOP(
            "another owner has a backstop on this derivative position, and one could close the other's part while the cell is down",
            "Trade on another account, or raise the limit BACKSTOP_OWNERS."),
    DELISTING(
            "the venue has announced the instrument's delisting, or its trading rules are unreadable, so only reducing orders pass",
            "See lockstep status. Before a delisting, close the position, and remove the instrument from its strategies."),
    LEVERAGE_PENDING("the venue has not yet confirmed the requested leverage", "Check the gateway's log."),
    LEVERAGE_DIFFERS(
            "the venue's leverage or margin mode is not the requested one, or another owner's trade keeps it from changing",
            "Request it again with command leverage, or withdraw the request with --release."),
    LEVERAGE_LIMIT("the leverage is above MAX_LEVERAGE", "Lower it with command leverage, or raise the limit."),
    RETIRED("the shard or strategy is retired", "Define it again to use it."),
    IN_USE(
            "a position, an order or a backstop remains, or a strategy still uses it",
            "Close the position and cancel the orders. Stop a strategy, or remove a shard from its strategies."),
    TRADE_ENDED("the entry was cancelled, because its owner's position was closed"),
    HEDGE_BLOCKED("a fill of this order could not be hedged now", "lockstep status names the leg and the cause."),
    HEDGED_LEG(
            "the instrument is a leg of the strategy's hedged position",
            "Set the hedged target to 0, and wait until both legs are flat."),
    DIFFERENT_ASSETS(
            "the legs' prices per coin differ by more than 25%, so they are probably different assets with one name",
            "Choose two markets of the same coin. An open position can still be closed.");

    private final String meaning;
    private final String remedy;

    RejectReason(String meaning) {
        this(meaning, "");
    }

    RejectReason(String meaning, String remedy) {
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** The remedy, as a full sentence; empty if the meaning leaves nothing to add. */
    public String remedy() {
        return remedy;
    }

    /** One line for people. */
    public String meaning() {
        return meaning;
    }
}
