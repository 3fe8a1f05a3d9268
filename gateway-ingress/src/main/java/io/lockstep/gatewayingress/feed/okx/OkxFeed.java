package io.lockstep.gatewayingress.feed.okx;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.Feed;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.live.ConnectPace;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.live.RulesWatch;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.VenueBodies;
import io.lockstep.process.net.WebSocketLink;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** OKX's market data, live: a web socket for each kind of instruments. A book begins with its subscription. */
public final class OkxFeed implements Feed {
    private static final String PATH = "/ws/v5/public";
    private static final String INSTRUMENTS = "/api/v5/public/instruments?instType=";
    private static final String FUNDING = "/api/v5/public/funding-rate?instId=";
    private static final byte[] PONG = "pong".getBytes(StandardCharsets.US_ASCII);
    private static final int DRAIN = 512;

    /** OKX allows an address three connections a second, all of its processes together. */
    private static final int CONNECTS = 1;

    private static final long CONNECTS_NS = TimeUnit.SECONDS.toNanos(1);

    private final class Stream extends LiveStream {
        private final Venue venue;
        private final int line;
        private final List<FeedInstrument> instruments;

        Stream(Place place, ConnectPace pace, URI streams, Venue venue, int line, List<FeedInstrument> instruments) {
            super(place, pace, streams.resolve(PATH));
            this.venue = venue;
            this.line = line;
            this.instruments = instruments;
        }

        @Override
        protected List<String> subscriptions() {
            return Subscriptions.all(instruments);
        }

        @Override
        protected void onUp(long nowNs) {
            protocol.onConnected(venue, line, nowNs);
            rules.onUp(nowNs);
        }

        @Override
        protected void onDown(long nowNs) {
            protocol.onDisconnected(venue, line, nowNs);
            rules.onDown();
        }

        @Override
        protected void onText(byte[] text, long nowNs) {
            if (Arrays.equals(text, PONG)) {
                onPulse(nowNs);
                return;
            }
            if (Subscriptions.isFarewell(text)) {
                move();
            }
            if (protocol.onFrame(FrameKind.STREAM, venue, "", text, text.length, nowNs) != DropReason.REPEATED) {
                listener.onFrame(FrameKind.STREAM, venue, "", text, nowNs);
            }
        }

        @Override
        protected void onPulse(long nowNs) {
            protocol.onPulse(venue, line, nowNs);
        }

        @Override
        protected boolean isSilent(long nowNs) {
            return protocol.isSilent(venue, line);
        }

        /** In words of its own. */
        @Override
        protected void ping(WebSocketLink link) {
            link.send("ping");
        }

        private void subscribeAgain(int instrumentId) {
            instruments.stream()
                    .filter(instrument -> instrument.instrumentId() == instrumentId)
                    .flatMap(instrument -> Subscriptions.again(instrument).stream())
                    .forEach(this::say);
        }
    }

    private final Mailbox mailbox;
    private final OkxProtocol protocol;
    private final LiveListener listener;
    private final RulesWatch rules;
    private final List<Stream> streams = new ArrayList<>();

    /**
     * Connects with the first poll.
     *
     * @param place how to reach OKX
     * @param instruments what {@link #rules} told of {@code keys}
     */
    public OkxFeed(
            LiveStream.Place place,
            LiveSettings settings,
            List<InstrumentKey> keys,
            List<FeedInstrument> instruments,
            FeedSettings feedSettings,
            MarketData out,
            LiveListener listener) {
        this.listener = listener;
        mailbox = place.mailbox();
        protocol = new OkxProtocol(
                instruments, feedSettings, out, id -> streams().forEach(stream -> stream.subscribeAgain(id)));
        rules = new RulesWatch(
                () -> rules(place.venues(), settings, keys),
                instruments,
                settings.rulesRefreshNs(),
                mailbox,
                listener::onRules);
        final ConnectPace pace = new ConnectPace(CONNECTS, CONNECTS_NS);
        for (final Venue venue : protocol.venues()) {
            final List<List<FeedInstrument>> lines = protocol.instrumentsByLine(venue);
            for (int line = 0; line < lines.size(); line++) {
                streams.add(new Stream(place, pace, settings.hosts(venue).streams(), venue, line, lines.get(line)));
            }
        }
    }

    private List<Stream> streams() {
        return streams;
    }

    /** The rules of the wanted instruments, as the venue tells them now. */
    static List<FeedInstrument> rules(VenueBodies venues, LiveSettings settings, List<InstrumentKey> keys)
            throws IOException {
        final List<FeedInstrument> found = new ArrayList<>();
        for (final Venue venue : Dialect.VENUES) {
            if (keys.stream().anyMatch(key -> key.venue() == venue)) {
                final URI url = settings.hosts(venue).rest();
                final byte[] body = venues.get(url, INSTRUMENTS + Dialect.instType(venue));
                for (final FeedInstrument instrument : ExchangeInfo.parse(venue, body, body.length, keys)) {
                    found.add(
                            venue == Venue.OKX_SWAP
                                    ? FundingInfo.apply(venues.get(url, FUNDING + instrument.symbol()), instrument)
                                    : instrument);
                }
            }
        }
        return found;
    }

    /** The core that it speaks to. */
    public OkxProtocol protocol() {
        return protocol;
    }

    @Override
    public int poll(long nowNs, boolean hasRoom) {
        int work = mailbox.drain(DRAIN);
        for (final LiveStream stream : streams) {
            work += stream.poll(nowNs);
        }
        rules.poll(nowNs);
        return work;
    }

    @Override
    public boolean isFinished() {
        return false;
    }

    @Override
    public void close() {}
}
