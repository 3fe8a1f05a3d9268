package io.lockstep.commands.validation;

import io.lockstep.statemachine.engine.RejectReason;

/** What a user can do about each reason for which the engine rejects a command, whichever interface sent it. */
public final class RejectionRemedies {
    private RejectionRemedies() {}

    /** A full sentence; empty if the reason's meaning leaves nothing to add. */
    public static String of(RejectReason reason) {
        return switch (reason) {
            case HALTED, REDUCING -> "Resume trading first; this needs four-eyes approval.";
            case NO_LIMITS -> "Set the shard's limits in cell.conf and run ./lockstep command apply.";
            case NO_GATEWAY -> "Start an order gateway for the account.";
            case SHARD_IN_DOUBT ->
                "Wait until the gateway has resolved the order in doubt, or send a reduce-only order.";
            case PRICE_STEP -> "Round the price to the instrument's price step.";
            case QUANTITY_STEP -> "Round the quantity to the instrument's quantity step.";
            case QUANTITY_BELOW_MINIMUM, NOTIONAL_BELOW_MINIMUM -> "Increase the quantity.";
            case QUANTITY_ABOVE_MAXIMUM, NOTIONAL_ABOVE_MAXIMUM -> "Split the order, or raise the shard's limit.";
            case POSITION_LIMIT, GROSS_EXPOSURE, NET_EXPOSURE, FUNDS ->
                "Reduce the quantity, cancel open orders, or raise the limit.";
            case BALANCE, MARGIN, LIQUIDATION_DISTANCE -> "Reduce the quantity or the position, or deposit funds.";
            case STALE_BOOK, STALE_VALUATION ->
                "Check that the market data feed is running and synchronised, and that no member's disk is nearly full: the cell then drops market data.";
            case PRICE_COLLAR, PRICE_BAND -> "Choose a price closer to the market.";
            case TRIGGER_PRICE -> "Choose a trigger price on the price step that the market has not reached yet.";
            case REDUCE_ONLY, POSITION_SIDE -> "Choose the side opposite to the position, and at most its quantity.";
            case SELF_TRADE -> "Cancel the resting order on the other side, or choose a price that does not cross it.";
            case ORDER_RATE, CANCEL_RATE, DUPLICATE_ORDER ->
                "Wait until the limit's time window has passed, then try again.";
            case OPEN_ORDERS -> "Cancel open orders, or raise the limit.";
            case INSTRUMENT_CLOSED -> "Wait until the exchange opens the instrument again.";
            case EXPIRY_PASSED -> "Choose a later expiry.";
            case UNKNOWN_ORDER ->
                "Check the order's ID. A backstop ends with its stop, and cannot be changed by its own ID.";
            case UNKNOWN_ACCOUNT, UNKNOWN_SCOPE, UNKNOWN_SHARD -> "Check its name or number.";
            case SAME_PERSON -> "Ask another operator to approve the change.";
            case UNKNOWN_CHANGE -> "Check the list of changes that are pending approval.";
            case WRONG_STATE -> "Check the current state of the order or strategy.";
            case INVALID_VALUE -> "Check the value's range, and that the setting applies to this scope.";
            case CAPACITY -> "Raise the capacity that is used up.";
            case CONFLICTING_DEFINITION -> "Choose an unused number: a definition cannot be changed.";
            case LEVEL_UNKNOWN, MALFORMED -> "Run the same build on all members, then run ./lockstep command upgrade.";
            case NOT_AUTHORISED -> "Use a principal whose role is OPERATOR.";
            case PRICES_NOT_LIVE -> "Connect the feed to the live exchange.";
            case NO_BUDGET -> "Check the firm's risk service: ./lockstep risk status.";
            case FIRM_EXPOSURE, FIRM_LOSS -> "Reduce positions, or raise the firm's limit: see ./lockstep risk status.";
            case MARGIN_UNKNOWN ->
                "Start the account's gateway, and try again when it has reported the margin settings.";
            case LIMIT_NOT_APPLICABLE -> "Set the limit on another scope.";
            case MIXED_ASSETS -> "Set the limit on a narrower scope, or set a reporting asset.";
            default -> "";
        };
    }
}
