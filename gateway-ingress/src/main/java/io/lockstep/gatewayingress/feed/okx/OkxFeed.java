package io.lockstep.gatewayingress.feed.okx;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.SnapshotRequests;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.SubscribedFeed;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.net.VenueBodies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** OKX's public endpoints. */
final class OkxFeed implements SubscribedFeed.Api {
    private static final String PATH = "/ws/v5/public";
    private static final String INSTRUMENTS = "/api/v5/public/instruments?instType=";
    private static final String FUNDING = "/api/v5/public/funding-rate?instId=";
    private static final byte[] PONG = "pong".getBytes(StandardCharsets.US_ASCII);

    private final SubscribedFeed.RulesPages pages;

    OkxFeed(SubscribedFeed.RulesPages pages) {
        this.pages = pages;
    }

    @Override
    public List<FeedInstrument> rules(
            VenueBodies venues, LiveSettings settings, List<InstrumentKey> keys, Refusals refusals) throws IOException {
        final List<FeedInstrument> found = new ArrayList<>();
        for (final Venue venue : markets(keys)) {
            final byte[] body = get(venues, settings.hosts(venue), INSTRUMENTS + Dialect.instType(venue));
            final boolean hasFunding = venue == Venue.OKX_SWAP;
            final List<FeedInstrument> listed = new ArrayList<>();
            for (final FeedInstrument each : ExchangeInfo.parse(venue, body, body.length, keys, refusals)) {
                listed.add(
                        hasFunding
                                ? FundingInfo.applyIfReadable(
                                        get(venues, settings.hosts(venue), FUNDING + each.symbol()), each)
                                : each);
            }
            pages.accept(venue, List.of(hasFunding ? FundingInfo.attach(body, listed) : body));
            found.addAll(listed);
        }
        return found;
    }

    private static List<Venue> markets(List<InstrumentKey> keys) {
        return Dialect.VENUES.stream()
                .filter(venue -> keys.stream().anyMatch(key -> key.venue() == venue))
                .toList();
    }

    @Override
    public List<FeedInstrument> probe(
            VenueBodies venues, LiveSettings settings, List<InstrumentKey> keys, Refusals refusals) throws IOException {
        final List<FeedInstrument> found = new ArrayList<>();
        for (final Venue venue : markets(keys)) {

            final byte[] body = get(venues, settings.hosts(venue), INSTRUMENTS + Dialect.instType(venue));
            found.addAll(ExchangeInfo.parse(venue, body, body.length, keys, refusals));
        }
        return found;
    }

    private static byte[] get(VenueBodies venues, LiveSettings.Hosts hosts, String path) throws IOException {
        return venues.withHeaders(hosts.headers()).get(hosts.rest(), path);
    }

    @Override
    public FeedProtocol<?> protocol(
            List<FeedInstrument> instruments, FeedSettings settings, MarketData out, SnapshotRequests requests) {
        return new OkxProtocol(instruments, settings, out, requests);
    }

    @Override
    public String path(Venue venue) {
        return PATH;
    }

    @Override
    public List<String> subscribe(List<FeedInstrument> instruments) {
        return Subscriptions.all(instruments);
    }

    @Override
    public List<String> resubscribeBook(FeedInstrument instrument) {
        return Subscriptions.again(instrument);
    }

    @Override
    public List<String> renew(List<FeedInstrument> instruments) {
        return Subscriptions.renew(instruments);
    }

    @Override
    public String ping() {
        return "ping";
    }

    @Override
    public boolean isPong(byte[] frame) {
        return Arrays.equals(frame, PONG);
    }

    @Override
    public boolean isFarewell(byte[] frame) {
        return Subscriptions.isFarewell(frame);
    }
}
