package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.okx.OkxFeedAdapter;

/** OKX spot, swaps and futures. */
public final class OkxVenueAdapter implements VenueAdapter {
    @Override
    public FeedAdapter feed() {
        return new OkxFeedAdapter();
    }

    @Override
    public String defaultHosts(Venue venue) {
        return "okx";
    }

    @Override
    public boolean needsPassphrase() {
        return true;
    }

    @Override
    public ProtocolSession openSession(
            SessionSettings settings,
            VenueKey key,
            VenueWire.Opener wires,
            WireJournal journal,
            VenueSession.Listener listener) {
        return new OkxSession(settings, key, wires, journal, listener);
    }

    @Override
    public AccountInspector inspector(AccountInspector.Client client) {
        return new OkxInspector(client);
    }
}
