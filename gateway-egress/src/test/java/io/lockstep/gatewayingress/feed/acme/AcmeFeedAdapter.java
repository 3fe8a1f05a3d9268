package io.lockstep.gatewayingress.feed.acme;

import com.typesafe.config.Config;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayingress.feed.Feed;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Market data of the test exchange Acme. */
public final class AcmeFeedAdapter implements FeedAdapter {
    private static final String HOST = "api.acme.example";

    /** The wanted instruments in a response of {@code /markets}. */
    public static List<FeedInstrument> parseRules(String body, List<InstrumentKey> wanted) throws IOException {
        final List<FeedInstrument> listed = new ArrayList<>();
        for (final FlatJson market : FlatJson.parse(body)) {
            for (final InstrumentKey key : wanted) {
                if (key.symbol().equals(market.text("symbol"))) {
                    listed.add(new FeedInstrument(
                            key.instrumentId(),
                            key.venue(),
                            InstrumentKind.SPOT,
                            key.symbol(),
                            market.text("base"),
                            market.text("quote"),
                            (int) -market.number("priceDecimals"),
                            (int) -market.number("sizeDecimals"),
                            1,
                            1,
                            1,
                            market.number("maxSize"),
                            0,
                            FeedTerms.spot(market.text("quote"))));
                }
            }
        }
        return listed;
    }

    @Override
    public LiveSettings.Hosts hosts(Venue venue, Config live) {
        return LiveSettings.Hosts.at("https://" + HOST);
    }

    @Override
    public MarketOrigin origin(String host) {
        return host.equals(HOST) ? MarketOrigin.EXCHANGE : MarketOrigin.UNKNOWN;
    }

    @Override
    public FeedFactory.Opened open(LiveFeeds.Plan plan, LiveSettings settings, LiveStream.Place place)
            throws IOException {
        final Venue venue = plan.keys().getFirst().venue();
        final byte[] body = place.venues().get(settings.hosts(venue).rest(), "/markets");
        final List<FeedInstrument> listed = parseRules(new String(body, StandardCharsets.UTF_8), plan.keys());
        final List<FeedInstrument> scaled = plan.scaled(listed);
        final FeedProtocol<?> protocol =
                protocol(scaled, plan.settings(), plan.target().open(scaled));
        final Feed feed = new AcmeFeed(place, settings.hosts(venue).streams(), venue, protocol);
        return new FeedFactory.Opened(feed, listed, protocol, place.group());
    }

    @Override
    public FeedProtocol<?> protocol(List<FeedInstrument> instruments, FeedSettings settings, MarketData out) {
        return new AcmeFeedProtocol(instruments, settings, out);
    }
}
