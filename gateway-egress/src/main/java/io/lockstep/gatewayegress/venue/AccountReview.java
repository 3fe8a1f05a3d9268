package io.lockstep.gatewayegress.venue;

import io.lockstep.gatewayegress.outbox.VenueShard;
import java.util.List;
import java.util.function.Consumer;

/** Requests for an account's permissions, mode and fees. The account check uses them; trading does not. */
public interface AccountReview {
    /**
     * Permissions at the venue.
     *
     * @param isOfKey whether they are the API key's; otherwise they are the account's, and the key may have fewer
     * @param isIpRestricted whether the key works only from listed addresses; false if it is not known
     */
    record Rights(boolean isOfKey, boolean mayTrade, boolean mayWithdraw, boolean isIpRestricted) {}

    /**
     * What it costs to trade an instrument, and how positions are margined, in the venue's words.
     *
     * @param makerFee of the value; 0.001 is a tenth of a percent, and below zero is a rebate
     * @param marginMode "" where there is no margin
     * @param leverage "" where there is none
     * @param quoteCurrencies in which this account may pay for an order; empty if the market has no choice
     */
    record Terms(String makerFee, String takerFee, String marginMode, String leverage, List<String> quoteCurrencies) {
        public Terms(String makerFee, String takerFee, String marginMode, String leverage) {
            this(makerFee, takerFee, marginMode, leverage, List.of());
        }
    }

    void rights(long nowNs, Consumer<VenueAnswer<Rights>> then);

    /** Requests why the account's mode excludes the session's market, with the remedy; the text is empty if it does not. */
    default void modeProblem(long nowNs, Consumer<VenueAnswer<String>> then) {
        then.accept(new VenueAnswer.Ok<>(""));
    }

    void terms(long nowNs, VenueShard shard, Consumer<VenueAnswer<Terms>> then);
}
