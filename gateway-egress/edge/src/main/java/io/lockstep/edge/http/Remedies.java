package io.lockstep.edge.http;

import io.lockstep.statemachine.engine.RejectReason;

/** Remedies for rejections that name a page, route or field of the edge. All others are the same in every interface. */
final class Remedies {
    private Remedies() {}

    static String of(RejectReason reason) {
        return switch (reason) {
            case HALTED, REDUCING -> "Resume trading on the Risk page; this needs four-eyes approval.";
            case PRICE_STEP -> "Round the price to the instrument's priceStep.";
            case QUANTITY_STEP -> "Round the quantity to the instrument's quantityStep.";
            case QUANTITY_ABOVE_MAXIMUM, NOTIONAL_ABOVE_MAXIMUM ->
                "Split the order, or raise the limit on the Risk page.";
            case POSITION_LIMIT, GROSS_EXPOSURE, NET_EXPOSURE, FUNDS ->
                "Reduce the quantity, cancel open orders, or raise the limit on the Risk page.";
            case OPEN_ORDERS -> "Cancel open orders, or raise the limit on the Risk page.";
            case UNKNOWN_ORDER -> "Check the order ID. GET /v1/orders?state=open lists the open orders.";
            case UNKNOWN_ACCOUNT, UNKNOWN_SCOPE, UNKNOWN_SHARD ->
                "GET /v1/trading-states lists all accounts, shards and strategies.";
            case UNKNOWN_STRATEGY, UNKNOWN_PARAMETER -> "GET /v1/strategies lists the strategies and their parameters.";
            case SAME_PERSON -> "Ask another user with the risk role to approve the change.";
            case UNKNOWN_CHANGE -> "GET /v1/changes lists the changes that are pending approval.";
            default -> reason.remedy().isEmpty() ? ProblemType.REFUSED.remedy() : reason.remedy();
        };
    }
}
