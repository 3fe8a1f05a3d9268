package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.outbox.RejectReason;

/** Explains why the engine cannot evaluate a limit, and what to do about it. */
final class LimitRemedies {
    private LimitRemedies() {}

    /** The text that follows the reason's name; empty for other reasons. */
    static String of(RejectReason reason) {
        return switch (reason) {
            case MARGIN_UNKNOWN ->
                ". Margin limits need the leverage, brackets and wallet balance, which the account's gateway has not reported yet. Start the gateway, or look for \"margin\" in its log";
            case LIMIT_NOT_APPLICABLE ->
                ". The limit would have no effect: margin limits need a scope with a derivative shard, and DIFFERENCE_UNITS needs --account";
            case MIXED_ASSETS ->
                ". A limit on an amount cannot cover shards that settle in different assets. Set it per account, strategy or shard, and remove it from the wider scope";
            default -> "";
        };
    }
}
