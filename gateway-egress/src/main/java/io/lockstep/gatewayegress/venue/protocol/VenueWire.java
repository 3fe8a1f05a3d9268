package io.lockstep.gatewayegress.venue.protocol;

import java.util.Map;

/** What a session asks its shell to do. What comes back is told to its {@link Listener}, on the session's own thread. */
public interface VenueWire extends AutoCloseable {
    /** A web socket. */
    enum Channel {
        /** Requests and their answers; the account's events too, where the venue has one socket for both. */
        ORDERS,
        /** The account's events, where they have a socket of their own. */
        USER
    }

    /** Opens a web socket; any earlier one of this channel is closed. */
    void open(Channel channel, String path);

    /** @param text may change after the call, so an implementation that keeps it must copy it */
    void send(Channel channel, CharSequence text);

    void close(Channel channel);

    /**
     * A REST request; its answer comes under the same number.
     *
     * @param headers that go with it: who asks; they are never written down
     */
    void get(long requestId, String pathAndQuery, Map<String, String> headers);

    /** The same, of a request that changes something. The body is empty if the parameters are in the query. */
    void post(long requestId, String pathAndQuery, Map<String, String> headers, String body);

    /** Closes whatever is open: the session is over. */
    @Override
    default void close() {}

    /** Opens the wire of a session; each needs the other. */
    @FunctionalInterface
    interface Opener {
        VenueWire open(Listener session);
    }

    /** Told what comes. */
    interface Listener {
        void onOpened(long nowNs, Channel channel);

        void onClosed(long nowNs, Channel channel);

        /**
         * A web socket could not be opened, or broke.
         *
         * @param status the HTTP status of a rejected handshake, or 0
         */
        void onFailed(long nowNs, Channel channel, int status, String cause);

        /** The venue asked for a sign of life, and the shell gave it. */
        void onPinged(long nowNs, Channel channel);

        void onText(long nowNs, Channel channel, CharSequence text);

        /** The answer to a REST request. */
        void onRest(long nowNs, long requestId, RestAnswer answer);
    }

    /**
     * What came of a REST request.
     *
     * @param status 0 if there was no response; the body is then the cause
     * @param usedWeight of this minute, as its headers say; negative where they do not
     * @param retryAfterS how long to keep quiet, as its headers say; negative where they do not
     */
    record RestAnswer(int status, long usedWeight, long retryAfterS, String body) {
        /** An answer whose headers say nothing. */
        public static RestAnswer of(int status, String body) {
            return new RestAnswer(status, -1, -1, body);
        }
    }
}
