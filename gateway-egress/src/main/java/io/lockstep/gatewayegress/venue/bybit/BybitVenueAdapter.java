package io.lockstep.gatewayegress.venue.bybit;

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
import io.lockstep.gatewayingress.feed.bybit.BybitFeedAdapter;
import io.lockstep.gatewayingress.feed.bybit.InstrumentsInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Bybit spot and linear perpetuals. */
public final class BybitVenueAdapter implements VenueAdapter {
    @Override
    public FeedAdapter feed() {
        return new BybitFeedAdapter();
    }

    @Override
    public String defaultHosts(Venue venue) {
        return "bybit";
    }

    @Override
    public ProtocolSession openSession(
            SessionSettings settings,
            VenueKey key,
            VenueWire.Opener wires,
            WireJournal journal,
            VenueSession.Listener listener) {
        return new BybitSession(settings, key, wires, journal, listener);
    }

    @Override
    public AccountInspector inspector(AccountInspector.Client client) {
        return new Inspector(client);
    }

    private record Inspector(AccountInspector.Client client) implements AccountInspector {
        @Override
        public List<FeedInstrument> rules(List<InstrumentKey> wanted) throws IOException {
            return InstrumentsInfo.load(wanted, (_, path) -> get(path).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String lastPrice(String symbol) throws IOException {
            final String body = get(
                    "/v5/market/tickers?category=" + BybitDialect.of(client.venue()).category + "&symbol=" + symbol);
            final String last = FlatJson.only(FlatJson.parse(body)).text("result.list.0.lastPrice");
            return last.isEmpty() ? "0" : last;
        }

        private String get(String path) throws IOException {
            return client.get(client.host(), path, Map.of());
        }
    }
}
