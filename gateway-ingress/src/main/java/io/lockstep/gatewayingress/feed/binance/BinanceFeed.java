package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.Feed;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.live.ConnectPace;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.live.RulesWatch;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import io.lockstep.process.net.Mailbox;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Binance's market data, live: the books of each market over web sockets, snapshots over REST, and of USD-M trades and marks,
 * which it has at another address than its books.
 */
public final class BinanceFeed implements Feed {
    private static final int DRAIN = 512;

    /** Marks come every second. */
    private static final long MARK_SILENCE_NS = TimeUnit.SECONDS.toNanos(10);

    /** A third of what Binance allows an address at the host of one market: order gateways connect too. */
    private static final int CONNECTS = 100;

    private static final long CONNECTS_NS = TimeUnit.MINUTES.toNanos(5);

    /** What is subscribed to over a web socket, and who is told. */
    private final class Stream extends LiveStream {
        private final Venue venue;
        private final int line;
        private final StreamGroup group;
        private final List<String> symbols;
        private long heardNs;

        Stream(
                Place place,
                ConnectPace pace,
                int connections,
                Venue venue,
                int line,
                StreamGroup group,
                List<FeedInstrument> instruments) {
            super(place, pace, connections, settings.hosts(venue).streams().resolve(group.path()));
            this.venue = venue;
            this.line = line;
            this.group = group;
            symbols = instruments.stream().map(FeedInstrument::symbol).toList();
        }

        @Override
        protected List<String> subscriptions() {
            return group.subscriptions(symbols);
        }

        @Override
        protected void onUp(long nowNs) {
            heardNs = nowNs;
            rules.onUp(nowNs);
            if (group.hasBooks()) {
                protocol.onConnected(venue, line, nowNs);
            }
        }

        @Override
        protected void onDown(long nowNs) {
            rules.onDown();
            if (group.hasBooks()) {
                protocol.onDisconnected(venue, line, nowNs);
            }
        }

        @Override
        protected void onText(byte[] text, long nowNs) {
            heardNs = nowNs;
            if (StreamGroup.isFarewell(text)) {
                move();
            }
            take(FrameKind.STREAM, venue, "", text, nowNs);
        }

        @Override
        protected void onPulse(long nowNs) {
            if (group.hasBooks()) {
                protocol.onPulse(venue, line, nowNs);
            }
        }

        @Override
        protected boolean isSilent(long nowNs) {
            return group.hasBooks()
                    ? protocol.isSilent(venue, line)
                    : nowNs - Math.min(heardNs, nowNs) > MARK_SILENCE_NS;
        }
    }

    private final LiveSettings settings;
    private final LiveListener listener;
    private final Mailbox mailbox;
    private final BinanceProtocol protocol;
    private final Map<Venue, DepthRequests> snapshots = new EnumMap<>(Venue.class);
    private final List<LiveStream> streams = new ArrayList<>();
    private final RulesWatch rules;

    /**
     * Connects with the first poll.
     *
     * @param place how to reach Binance
     * @param instruments with the rules that {@code rules} told
     * @param out where market data goes
     * @param unknown where fields are counted that no document has
     */
    public BinanceFeed(
            LiveStream.Place place,
            LiveSettings settings,
            BinanceRules rules,
            List<FeedInstrument> instruments,
            FeedSettings feedSettings,
            MarketData out,
            LiveListener listener,
            UnknownFields unknown) {
        this.settings = settings;
        this.listener = listener;
        mailbox = place.mailbox();
        protocol = new BinanceProtocol(instruments, feedSettings, out, this::requestSnapshot, unknown);
        this.rules = new RulesWatch(
                () -> rules.load(unknown),
                closed -> rules.probe(closed, unknown),
                rules.refusals(),
                instruments,
                settings.rulesRefreshNs(),
                mailbox,
                listener::onRules);
        for (final Venue venue : protocol.venues()) {
            final ConnectPace pace = new ConnectPace(CONNECTS, CONNECTS_NS);
            final List<List<FeedInstrument>> lines = protocol.instrumentsByLine(venue);
            final int connections = lines.size() * StreamGroup.of(venue).size();
            for (int line = 0; line < lines.size(); line++) {
                for (final StreamGroup each : StreamGroup.of(venue)) {
                    streams.add(new Stream(place, pace, connections, venue, line, each, lines.get(line)));
                }
            }
            snapshots.put(
                    venue,
                    new DepthRequests(
                            place.venues(),
                            settings.hosts(venue).rest(),
                            mailbox,
                            protocol.instrumentsOf(venue),
                            rules.weightPerMinute(venue),
                            protocol::heard,
                            (symbol, body, nowNs) -> take(FrameKind.DEPTH_SNAPSHOT, venue, symbol, body, nowNs)));
        }
    }

    private void take(FrameKind kind, Venue venue, String symbol, byte[] bytes, long nowNs) {
        if (protocol.onFrame(kind, venue, symbol, bytes, bytes.length, nowNs) != DropReason.REPEATED) {
            listener.onFrame(kind, venue, symbol, bytes, nowNs);
        }
    }

    private void requestSnapshot(int instrumentId) {
        snapshots.values().forEach(each -> each.add(instrumentId));
    }

    /** The core that it speaks to. */
    public BinanceProtocol protocol() {
        return protocol;
    }

    @Override
    public int poll(long nowNs, boolean hasRoom) {
        int work = mailbox.drain(DRAIN);
        for (final LiveStream stream : streams) {
            work += stream.poll(nowNs);
        }
        for (final DepthRequests each : snapshots.values()) {
            work += each.poll(nowNs);
        }
        rules.poll(nowNs);
        return work;
    }

    @Override
    public void renewBooks() {
        protocol.status().forEach(book -> requestSnapshot(book.instrument().instrumentId()));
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
