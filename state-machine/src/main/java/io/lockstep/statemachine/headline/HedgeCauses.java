package io.lockstep.statemachine.headline;

import io.lockstep.statemachine.engine.RejectReason;
import java.util.stream.Stream;

/** Why a hedged position waits. A cause is one of these constants, or the name of a {@link RejectReason}; metrics carry it as a label. */
public final class HedgeCauses {
    static final String RESTORE = "RESTORE";
    static final String SUSPENDED = "SUSPENDED";
    static final String FAILED_HEDGES = "FAILED_HEDGES";
    static final String ORDERS_FAIL = "ORDERS_FAIL";
    static final String NO_FILL = "NO_FILL";

    private HedgeCauses() {}

    /** The reason and its remedy, without a final full stop. */
    public static String explain(String cause, String owner) {
        return switch (cause) {
            case RESTORE ->
                "the cell may have lost records, and a fill with them. Compare both legs with the exchanges; lockstep command show prints how to resume";
            case SUSPENDED ->
                "it was one-sided before the upgrade, and sends no order. Run lockstep strategy start " + owner
                        + ", or lockstep strategy exit " + owner;
            case FAILED_HEDGES ->
                "three hedges have failed. Find the cause in the gateway's log, then run lockstep strategy resume "
                        + owner;
            case ORDERS_FAIL -> "the venue rejects its orders, or does not fill them. Read the gateway's log";
            case NO_FILL ->
                "the venue has reported no fill. Check the gateway's connection, and the position at the exchange";
            case "HALTED", "REDUCING" ->
                "trading is halted or reduce-only there. lockstep command show prints how to resume";
            case "NO_GATEWAY" ->
                "no gateway serves its account. lockstep status shows whether the gateway or the exchange is down";
            case "GATEWAY_BLOCKED" ->
                "a kill file, a full disk or unreadable account data blocks the gateway, or the exchange rejects the account's requests. See lockstep status";
            case "VENUE_UNREACHABLE" -> "the gateway has no connection to its exchange. Read the gateway's log";
            case "VENUE_RATE_LIMIT" -> "the exchange's rate limit is used up. It continues when the limit resets";
            case "GATEWAY_FAILOVER" ->
                "its gateway is stopping or taking over. It continues once the account is reconciled";
            case "SHARD_IN_DOUBT" ->
                "an order is in doubt, or the venue has not confirmed the position. Read the gateway's log";

            case "STALE_BOOK" -> "its prices are stale. Check the feed and its log";
            case "BALANCE", "MARGIN" -> "its account lacks the funds. Deposit more, or lower the target";
            case "LIQUIDATION_DISTANCE" ->
                "it would be too near its liquidation price. Add margin, or lower the leverage or the target";
            case "QUANTITY_ABOVE_MAXIMUM", "NOTIONAL_ABOVE_MAXIMUM" ->
                "a slice exceeds the maximum order. Raise that limit, or the number of slices";
            default ->
                Stream.of(RejectReason.values())
                        .filter(reason -> reason.name().equals(cause))
                        .map(reason -> (reason.meaning() + ". " + reason.remedy()).replaceFirst("\\. ?$", ""))
                        .findFirst()
                        .orElse(cause);
        };
    }
}
