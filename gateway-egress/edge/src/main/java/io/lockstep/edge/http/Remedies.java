package io.lockstep.edge.http;

import io.lockstep.statemachine.engine.RejectReason;

/** What a user can do about each reason for which the engine rejects a command. */
final class Remedies {
    private Remedies() {}

    static String of(RejectReason reason) {
        return switch (reason) {
            case HALTED, REDUCING -> "Resume trading on the Risk page; this needs four-eyes approval.";
            case NO_LIMITS -> "Set the shard's limits in cell.conf and run ./lockstep command apply.";
            case NO_GATEWAY -> "Start an order gateway for the account.";
            case SHARD_IN_DOUBT ->
                "Wait until the gateway has resolved the order in doubt, or send a reduce-only order.";
            case PRICE_STEP -> "Round the price to the instrument's priceStep.";
            case QUANTITY_STEP -> "Round the quantity to the instrument's quantityStep.";
            case QUANTITY_BELOW_MINIMUM, NOTIONAL_BELOW_MINIMUM -> "Increase the quantity.";
            case QUANTITY_ABOVE_MAXIMUM, NOTIONAL_ABOVE_MAXIMUM ->
                "Split the order, or raise the limit on the Risk page.";
            case POSITION_LIMIT, GROSS_EXPOSURE, NET_EXPOSURE, FUNDS ->
                "Reduce the quantity, cancel open orders, or raise the limit on the Risk page.";
            case BALANCE, MARGIN, LIQUIDATION_DISTANCE -> "Reduce the quantity or the position, or deposit funds.";
            case STALE_BOOK, STALE_VALUATION -> "Check that the market data feed is running and synchronised.";
            case PRICE_COLLAR, PRICE_BAND -> "Choose a price closer to the market.";
            case TRIGGER_PRICE -> "Choose a trigger price on the price step that the market has not reached yet.";
            case REDUCE_ONLY, POSITION_SIDE -> "Choose the side opposite to the position, and at most its quantity.";
            case SELF_TRADE -> "Cancel the resting order on the other side, or choose a price that does not cross it.";
            case ORDER_RATE, CANCEL_RATE, DUPLICATE_ORDER ->
                "Wait until the limit's time window has passed, then try again.";
            case OPEN_ORDERS -> "Cancel open orders, or raise the limit on the Risk page.";
            case INSTRUMENT_CLOSED -> "Wait until the exchange opens the instrument again.";
            case EXPIRY_PASSED -> "Choose a later expiry.";
            case UNKNOWN_ORDER -> "Check the order ID. GET /v1/orders?state=open lists the open orders.";
            case UNKNOWN_ACCOUNT, UNKNOWN_SCOPE, UNKNOWN_SHARD ->
                "GET /v1/trading-states lists all accounts, shards and strategies.";
            case UNKNOWN_STRATEGY, UNKNOWN_PARAMETER -> "GET /v1/strategies lists the strategies and their parameters.";
            case SAME_PERSON -> "Ask another user with the risk role to approve the change.";
            case UNKNOWN_CHANGE -> "GET /v1/changes lists the changes that are pending approval.";
            case WRONG_STATE -> "Check the current state of the order or strategy.";
            case INVALID_VALUE -> "Check the value's range, and that the setting applies to this scope.";
            case LEVEL_UNKNOWN, MALFORMED -> "Run the same build on all members, then run ./lockstep command upgrade.";
            case PRICES_NOT_LIVE -> "Connect the feed to the live exchange.";
            case MARGIN_UNKNOWN ->
                "Start the account's gateway, and try again when it has reported the margin settings.";
            case LIMIT_NOT_APPLICABLE, MIXED_ASSETS -> "Set the limit on another scope.";
            default -> ProblemType.REFUSED.remedy();
        };
    }
}
