package io.lockstep.gatewayegress.conformance;

import java.util.Locale;

/** The gateway's assumptions about every venue. */
public enum Assumption {
    PLACE("a resting order is acknowledged, streamed, found by its client id and listed"),
    AMEND("an order can be replaced by a cancel and a new attempt"),
    CANCEL("a cancellation is streamed, and removes the order from the list"),
    DUPLICATE_ID("the client id of an open order is rejected"),
    EXPIRED_REQUEST("an order is rejected after its deadline"),
    PROOF_OF_ABSENCE("only an order that never arrived is reported as unknown"),
    RECONNECT("an order whose response was lost is found after reconnecting, and events resume"),
    FILL("fills precede the order's end, and match the trade history and the holdings"),
    BACKSTOP("a stop order has a deadline, outlives the connection, is listed and can be cancelled"),
    DEAD_MAN_SWITCH("the dead-man switch cancels a resting order"),
    DEAD_MAN_SPARES_BACKSTOP("the dead-man switch does not delete a backstop"),
    ACCOUNT_LISTS(
            "the lists of the whole account have its orders, stops and fills, and its transfer history can be read"),
    BACKSTOP_OVERLAP("a stop and its replacement can rest together"),
    BACKSTOP_FILL("a triggered stop closes the position, and its fills can be identified"),
    WALLET("the settlement wallet changes by exactly the fills, fees and bookings"),
    STATEMENT("the account's statement lists what each trade has paid, under its symbol"),
    LEVERAGE("a new leverage can be set and read back"),
    ISOLATED_MARGIN("an isolated position can be opened and closed, and its margin stays in the wallet's balance"),
    KEY_CHECK("the gateway's regular check finds that the API key may trade, and places no order"),
    TAKEOVER("the queries that a gateway needs before it trades succeed within 15 s"),
    DELISTINGS("the schedule of delistings can be read with the API key alone"),
    OVERSIZED_BACKSTOP("a reduce-only stop that is larger than the position closes it");

    private final String statement;

    Assumption(String statement) {
        this.statement = statement;
    }

    public String statement() {
        return statement;
    }

    /** Its name in reports, such as {@code duplicate-id}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
