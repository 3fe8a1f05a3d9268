package io.lockstep.gatewayegress.venue.acme;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.acme.AcmeFeedAdapter;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The test exchange Acme. */
public final class AcmeVenueAdapter implements VenueAdapter {
    @Override
    public FeedAdapter feed() {
        return new AcmeFeedAdapter();
    }

    @Override
    public String defaultHosts(Venue venue) {
        return "acme";
    }

    @Override
    public ProtocolSession openSession(
            SessionSettings settings,
            VenueKey key,
            VenueWire.Opener wires,
            WireJournal journal,
            VenueSession.Listener listener) {
        return new AcmeSession(settings, key, wires, journal, listener);
    }

    @Override
    public AccountInspector inspector(AccountInspector.Client client) {
        return new AccountInspector() {
            @Override
            public List<FeedInstrument> rules(List<InstrumentKey> wanted) throws IOException {
                return AcmeFeedAdapter.parseRules(client.get(client.host(), "/markets", Map.of()), wanted);
            }

            @Override
            public String lastPrice(String symbol) throws IOException {
                return FlatJson.only(FlatJson.parse(client.get(client.host(), "/ticker", Map.of())))
                        .text("last");
            }
        };
    }
}
