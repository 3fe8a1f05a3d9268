package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** The venue-specific part of the account check. Its methods block; {@link AccountReview} has the requests of the session. */
public interface AccountInspector {
    /** Blocking REST access on behalf of one account. */
    interface Client {
        Venue venue();

        boolean isTestnet();

        VenueKey key();

        /** The account's REST endpoint. */
        URI host();

        /** The REST endpoint of an entry of {@code hosts} in {@code gateway.conf}. */
        URI host(String name);

        /** The venue's time, in milliseconds since the epoch; the session must be connected. */
        long venueTimeMs();

        /** @throws IOException unless the status is 200, with the venue's error in its message */
        String get(URI host, String pathAndQuery, Map<String, String> headers) throws IOException;
    }

    /** @param preventsTrading false for a warning */
    record Finding(boolean preventsTrading, String text) {}

    /** The trading rules of those of the instruments that the venue lists. */
    List<FeedInstrument> rules(List<InstrumentKey> wanted) throws IOException;

    /** The price of the last trade as a decimal number; zero if there was none. */
    String lastPrice(String symbol) throws IOException;

    /** The API key's permissions, for a venue whose {@link AccountReview#rights} are only those of the account. */
    default AccountReview.Rights keyRights() throws IOException {
        throw new IOException("the venue's API does not report the key's permissions");
    }

    /**
     * Limits that the venue sets for this account.
     *
     * @param maxPerOrder the most of an asset that one order may trade, as its base or its quote asset
     * @param maxOpenOrders on all symbols; 0 is no limit
     */
    record AccountLimits(Map<String, BigDecimal> maxPerOrder, long maxOpenOrders) {}

    default AccountLimits limits(String symbol) throws IOException {
        return new AccountLimits(Map.of(), 0);
    }

    /** Unsupported account modes that show only in the balances. */
    default List<Finding> checkBalances(List<VenueBalance> balances) {
        return List.of();
    }
}
