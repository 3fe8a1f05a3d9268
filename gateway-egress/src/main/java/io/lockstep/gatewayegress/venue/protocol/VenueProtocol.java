package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import org.jspecify.annotations.Nullable;

/**
 * What differs between venues in the life of a session: the messages that begin and keep a connection, and how long to
 * wait. It only writes messages; {@link SessionLife} knows when they are due.
 */
public interface VenueProtocol {
    /**
     * How long a session waits; times in nanoseconds.
     *
     * @param retryNs before the first new connection, twice as long before each further one
     * @param longestRetryNs and never longer
     * @param noticeNs how long to wait for an idle moment when the venue announced that it will close the connection
     * @param oldNs at this age an idle moment is used to connect anew, before the venue cuts the connection off
     * @param tooOldNs at this age it is connected anew in any case
     * @param budgetNs how long a request waits for the venue's limits before it is given up
     */
    record Pace(long retryNs, long longestRetryNs, long noticeNs, long oldNs, long tooOldNs, long budgetNs) {}

    Pace pace();

    /** How long an address must send no query after HTTP 403. */
    default long banNs() {
        return Rejections.BLOCKED_PAUSE_NS;
    }

    /** The venue's limits, as it documents them or none; what it counts by address goes by those. */
    RequestBudget budget(boolean areLimitsDocumented, AddressLimits address);

    TimeQuestions.Question timeQuestion();

    /** Path of the web socket for orders. */
    String path();

    /** Logs a connection on; null where each request carries key and signature instead. */
    @Nullable
    String logOn(long venueMs);

    /** The path of a separate web socket for the account's events, on which the session logs on and subscribes; null if there is none. */
    default @Nullable String authenticatedStreamPath() {
        return null;
    }

    /** Asks for the account's events. */
    String subscribe(long venueMs, boolean isLoggedOn);

    /** Asks for a sign of life. */
    String ping(Channel channel);

    /** Whether a text is only a sign of life, and no JSON. */
    default boolean isPong(CharSequence text) {
        return false;
    }

    /** Keeps the account's stream from expiring, if the subscription's response named its path. */
    default String keepStream() {
        return ping(Channel.ORDERS);
    }

    /** Of each of these messages on the orders' channel; 0 where the venue does not count them. */
    int weight();
}
