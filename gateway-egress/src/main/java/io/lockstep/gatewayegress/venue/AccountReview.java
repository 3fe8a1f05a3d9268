package io.lockstep.gatewayegress.venue;

import io.lockstep.gatewayegress.outbox.VenueShard;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Requests for an account's permissions, mode and fees. */
public interface AccountReview {
    /**
     * Permissions at the venue.
     *
     * @param isOfKey whether they are the API key's; otherwise they are the account's, and the key may have fewer
     * @param isIpRestricted whether the key works only from listed addresses; false if it is not known
     * @param expiry null if the venue reports none
     */
    record Rights(
            boolean isOfKey,
            boolean mayTrade,
            boolean mayWithdraw,
            boolean isIpRestricted,
            @Nullable Instant expiry) {
        public Rights(boolean isOfKey, boolean mayTrade, boolean mayWithdraw, boolean isIpRestricted) {
            this(isOfKey, mayTrade, mayWithdraw, isIpRestricted, null);
        }

        /** Empty until a week before the expiry. */
        public Optional<String> expiryWarning(Instant now) {
            return Optional.ofNullable(expiry)
                    .filter(time -> time.isBefore(now.plus(Duration.ofDays(7))))
                    .map(time -> "the API key expires at " + time + ": renew or replace it");
        }
    }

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

    /** The permissions of the key itself. Some hosts reveal only whether it may trade. */
    default void keyRights(long nowNs, Consumer<VenueAnswer<Rights>> then) {
        rights(nowNs, then);
    }

    /** Requests why the account's mode excludes the session's market, with the remedy; the text is empty if it does not. */
    default void modeProblem(long nowNs, Consumer<VenueAnswer<String>> then) {
        then.accept(new VenueAnswer.Ok<>(""));
    }

    /** Requests the schedule of delistings with the API key alone, as a feed does. The value is false if the market has none. */
    default void delistings(Consumer<VenueAnswer<Boolean>> then) {
        then.accept(new VenueAnswer.Ok<>(false));
    }

    void terms(long nowNs, VenueShard shard, Consumer<VenueAnswer<Terms>> then);
}
