package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedFactory.Opened;
import io.lockstep.gatewayingress.feed.binance.BinanceFeed;
import io.lockstep.gatewayingress.feed.binance.BinanceRules;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.okx.Dialect;
import io.lockstep.gatewayingress.feed.okx.OkxFeed;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.wake.Bell;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Opens feeds of what is live: {@code binance}, {@code okx}, either followed by another address as in {@code
 * binance:https://HOST:PORT}, and {@code http://HOST:PORT}, the paper venue's.
 */
public final class LiveFeeds {
    private static final String OKX = "okx";
    private static final String BINANCE = "binance";
    private static final String HTTP = "http";
    private static final int MAILBOX = 64 * 1024;

    /** Where market data goes, once it is known which instruments the exchange has. */
    @FunctionalInterface
    public interface Target {
        MarketData open(List<FeedInstrument> instruments) throws IOException;
    }

    /**
     * What a feed is made of.
     *
     * @param listener is told what market data does not tell
     * @param bell is rung when something has arrived
     * @param hasRoom whether it counts in ticks with room for finer price steps, which may come while it runs
     */
    public record Plan(
            String source,
            LiveSettings live,
            List<InstrumentKey> keys,
            FeedSettings settings,
            Target target,
            LiveListener listener,
            Bell bell,
            boolean hasRoom) {
        /** One that counts in the ticks and lots of the exchange's rules. */
        public Plan(
                String source,
                LiveSettings live,
                List<InstrumentKey> keys,
                FeedSettings settings,
                Target target,
                LiveListener listener,
                Bell bell) {
            this(source, live, keys, settings, target, listener, bell, false);
        }

        private List<FeedInstrument> counted(List<FeedInstrument> instruments) {
            return hasRoom ? instruments.stream().map(Units::withRoomIn).toList() : instruments;
        }
    }

    private LiveFeeds() {}

    /** Whether a source is live, by its name. */
    public static boolean isLive(String source) {
        return source.startsWith(HTTP) || isOf(BINANCE, source) || isOf(OKX, source);
    }

    private static boolean isOf(String exchange, String source) {
        return source.equals(exchange) || source.startsWith(exchange + ":");
    }

    /** Whether a live source has instruments of a venue. */
    public static boolean has(String source, Venue venue) {
        return isOf(OKX, source) == Dialect.VENUES.contains(venue);
    }

    /** The addresses that a live source connects to. */
    static LiveSettings settings(String source, LiveSettings live) {
        final String address = source.startsWith(HTTP) ? source : source.substring(source.indexOf(':') + 1);
        return address.equals(source) && !source.startsWith(HTTP) ? live : live.at(address);
    }

    /** @throws IOException that says what is wrong with the source; then nothing stays open */
    public static Opened open(Plan plan) throws IOException {
        final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            final LiveSettings settings = settings(plan.source, plan.live);
            final LiveStream.Place place =
                    new LiveStream.Place(group, settings.open(group), new Mailbox(MAILBOX, plan.bell::ring));
            return isOf(OKX, plan.source) ? openOkx(plan, settings, place) : openBinance(plan, settings, place);
        } catch (IOException | RuntimeException e) {
            close(group);
            throw e;
        }
    }

    private static Opened openBinance(Plan plan, LiveSettings settings, LiveStream.Place place) throws IOException {
        final UnknownFields unknown = new UnknownFields();
        final BinanceRules rules = new BinanceRules(place, settings, plan.keys, plan.listener);
        final List<FeedInstrument> instruments = rules.load(unknown);
        final List<FeedInstrument> counted = plan.counted(instruments);
        final BinanceFeed feed = new BinanceFeed(
                place, settings, rules, counted, plan.settings, plan.target.open(counted), plan.listener, unknown);
        return new Opened(feed, instruments, feed.protocol(), place.group());
    }

    private static Opened openOkx(Plan plan, LiveSettings settings, LiveStream.Place place) throws IOException {
        final List<FeedInstrument> instruments =
                OkxFeed.rules(place.venues(), settings.okx().rest(), plan.keys);
        final List<FeedInstrument> counted = plan.counted(instruments);
        final OkxFeed feed = new OkxFeed(
                place, settings, plan.keys, counted, plan.settings, plan.target.open(counted), plan.listener);
        return new Opened(feed, instruments, feed.protocol(), place.group());
    }

    static void close(EventLoopGroup group) {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
