package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.gatewayingress.feed.FeedAdapter;

/**
 * Everything that differs between exchanges: market data, order session, credentials and account check. The markets are in the
 * {@link Exchange}, and {@link Exchange#load} finds the implementation. Implementations have no state, and must pass
 * {@code VenueContract}.
 */
public interface VenueAdapter {
    static VenueAdapter of(Venue venue) {
        return VenueRegistry.exchange(venue).load(VenueAdapter.class);
    }

    /** Feed, trading rules and recording format. */
    FeedAdapter feed();

    /** The entry of {@code hosts} in {@code gateway.conf} for an account that names none. */
    String defaultHosts(Venue venue);

    /** Whether an API key has a passphrase as well as a secret. */
    default boolean needsPassphrase() {
        return false;
    }

    /** Creates an account's order session, which connects on its first timer call. */
    ProtocolSession openSession(
            SessionSettings settings,
            VenueKey key,
            VenueWire.Opener wires,
            WireJournal journal,
            VenueSession.Listener listener);

    /** The requests of {@code ./lockstep account check} that do not go through the session. */
    AccountInspector inspector(AccountInspector.Client client);
}
