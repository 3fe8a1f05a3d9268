package io.lockstep.gatewayingress.feed.live;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.Feed;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.SnapshotRequests;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.VenueBodies;
import io.lockstep.process.net.WebSocketLink;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The live feed of an exchange that sends a book's snapshot when it is subscribed to. Each market has its own WebSockets. */
public final class SubscribedFeed implements Feed {
    /** The exchange-specific part. */
    public interface Api {
        /** The current trading rules of those of the instruments that are listed and not refused. */
        List<FeedInstrument> rules(
                VenueBodies venues, LiveSettings settings, List<InstrumentKey> keys, Refusals refusals)
                throws IOException;

        /** As {@link #rules}, but it may omit the funding intervals. */
        default List<FeedInstrument> probe(
                VenueBodies venues, LiveSettings settings, List<InstrumentKey> keys, Refusals refusals)
                throws IOException {
            return rules(venues, settings, keys, refusals);
        }

        FeedProtocol<?> protocol(
                List<FeedInstrument> instruments, FeedSettings settings, MarketData out, SnapshotRequests requests);

        String path(Venue venue);

        List<String> subscribe(List<FeedInstrument> instruments);

        List<String> resubscribeBook(FeedInstrument instrument);

        /** The requests after which the streams are complete without any earlier frame. */
        default List<String> renew(List<FeedInstrument> instruments) {
            return instruments.stream()
                    .flatMap(each -> resubscribeBook(each).stream())
                    .toList();
        }

        String ping();

        boolean isPong(byte[] frame);

        /** Whether a frame announces that the exchange will close the connection. */
        default boolean isFarewell(byte[] frame) {
            return false;
        }
    }

    /** Takes the responses with a market's trading rules, on any thread. */
    @FunctionalInterface
    public interface RulesPages {
        void accept(Venue venue, List<byte[]> pages);

        /** Passes them to the plan's listener, on the feed's thread. */
        static RulesPages of(LiveFeeds.Plan plan, LiveStream.Place place) {
            return (venue, pages) -> place.mailbox().put(() -> plan.listener().onRulesPages(venue, pages));
        }
    }

    private static final int DRAIN = 512;

    /** Exchanges limit the new connections of an address, which other processes share. */
    private static final int CONNECTS_PER_SECOND = 1;

    private final class Stream extends LiveStream {
        private final Venue venue;
        private final int line;
        private final List<FeedInstrument> instruments;

        Stream(
                Place place,
                ConnectPace pace,
                int connections,
                URI streams,
                Venue venue,
                int line,
                List<FeedInstrument> instruments) {
            super(place, pace, connections, streams.resolve(api.path(venue)));
            this.venue = venue;
            this.line = line;
            this.instruments = instruments;
        }

        @Override
        protected List<String> subscriptions() {
            return api.subscribe(instruments);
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
            if (api.isPong(text)) {
                onPulse(nowNs);
                return;
            }
            if (api.isFarewell(text)) {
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

        @Override
        protected void ping(WebSocketLink link) {
            link.send(api.ping());
        }

        private void renew() {
            api.renew(instruments).forEach(this::say);
        }

        private void subscribeAgain(int instrumentId) {
            instruments.stream()
                    .filter(instrument -> instrument.instrumentId() == instrumentId)
                    .flatMap(instrument -> api.resubscribeBook(instrument).stream())
                    .forEach(this::say);
        }
    }

    private final Api api;
    private final Mailbox mailbox;
    private final FeedProtocol<?> protocol;
    private final LiveListener listener;
    private final RulesWatch rules;
    private final List<Stream> streams = new ArrayList<>();

    private SubscribedFeed(
            Api api,
            LiveFeeds.Plan plan,
            LiveSettings settings,
            LiveStream.Place place,
            List<FeedInstrument> instruments,
            Refusals refusals)
            throws IOException {
        this.api = api;
        listener = plan.listener();
        mailbox = place.mailbox();
        protocol = api.protocol(
                instruments,
                plan.settings(),
                plan.target().open(instruments),
                id -> streams.forEach(stream -> stream.subscribeAgain(id)));
        rules = new RulesWatch(
                () -> api.rules(place.venues(), settings, plan.keys(), refusals),
                closed -> api.probe(place.venues(), settings, closed, refusals),
                refusals,
                instruments,
                settings.rulesRefreshNs(),
                mailbox,
                listener::onRules);
        final ConnectPace pace = new ConnectPace(CONNECTS_PER_SECOND, TimeUnit.SECONDS.toNanos(1));
        for (final Venue venue : protocol.venues()) {
            final List<List<FeedInstrument>> lines = protocol.instrumentsByLine(venue);
            for (int line = 0; line < lines.size(); line++) {
                streams.add(new Stream(
                        place, pace, lines.size(), settings.hosts(venue).streams(), venue, line, lines.get(line)));
            }
        }
    }

    /** Loads the trading rules, and creates a feed that connects with its first poll. */
    public static FeedFactory.Opened open(Api api, LiveFeeds.Plan plan, LiveSettings settings, LiveStream.Place place)
            throws IOException {
        final Refusals refusals = new Refusals();
        final List<FeedInstrument> instruments = refusals.withStandIns(
                api.rules(place.venues(), settings, plan.keys(), refusals), plan.keys(), plan.listener());
        final SubscribedFeed feed = new SubscribedFeed(api, plan, settings, place, plan.scaled(instruments), refusals);
        return new FeedFactory.Opened(feed, instruments, feed.protocol, place.group(), refusals.reasons());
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
    public void renewBooks() {
        streams.forEach(Stream::renew);
    }

    @Override
    public void refreshRules() {
        rules.refresh();
    }

    @Override
    public boolean isFinished() {
        return false;
    }

    @Override
    public void close() {}
}
