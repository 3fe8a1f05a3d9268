package io.lockstep.gatewayegress.venue.binance;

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
import io.lockstep.gatewayingress.feed.binance.BinanceFeedAdapter;

/** Binance spot and USD-M. */
public final class BinanceVenueAdapter implements VenueAdapter {
    static final String SPOT_HOSTS = "binance-spot";

    @Override
    public FeedAdapter feed() {
        return new BinanceFeedAdapter();
    }

    @Override
    public String defaultHosts(Venue venue) {
        return venue == Venue.BINANCE_SPOT ? SPOT_HOSTS : "binance-usdm";
    }

    @Override
    public ProtocolSession openSession(
            SessionSettings settings,
            VenueKey key,
            VenueWire.Opener wires,
            WireJournal journal,
            VenueSession.Listener listener) {
        return new BinanceSession(settings, key, wires, journal, listener);
    }

    @Override
    public AccountInspector inspector(AccountInspector.Client client) {
        return new BinanceInspector(client);
    }
}
