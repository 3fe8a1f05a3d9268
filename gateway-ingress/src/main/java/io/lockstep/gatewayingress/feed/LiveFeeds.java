package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedFactory.Opened;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.VenueBodies;
import io.lockstep.process.wake.Bell;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Opens live feeds. A live source is an exchange's name, optionally with another address ({@code NAME:https://HOST:PORT}), or
 * the paper venue's {@code http://HOST:PORT}, which has the protocol of {@link VenueRegistry#DEFAULT}.
 */
public final class LiveFeeds {
    private static final String HTTP = "http";
    private static final int MAX_PORT = 65_535;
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
     * @param scale converts an instrument's rules to the ticks and lots of its market data
     */
    public record Plan(
            String source,
            LiveSettings live,
            List<InstrumentKey> keys,
            FeedSettings settings,
            Target target,
            LiveListener listener,
            Bell bell,
            UnaryOperator<FeedInstrument> scale) {
        /** One that counts in the ticks and lots of the exchange's rules. */
        public Plan(
                String source,
                LiveSettings live,
                List<InstrumentKey> keys,
                FeedSettings settings,
                Target target,
                LiveListener listener,
                Bell bell) {
            this(source, live, keys, settings, target, listener, bell, UnaryOperator.identity());
        }

        /** The instruments in the ticks and lots in which market data is to be reported. */
        public List<FeedInstrument> scaled(List<FeedInstrument> instruments) {
            return instruments.stream().map(scale).toList();
        }
    }

    private LiveFeeds() {}

    /** @return null if the source is not live */
    public static @Nullable Exchange exchange(String source) {
        return source.startsWith(HTTP) ? VenueRegistry.DEFAULT : VenueRegistry.find(source.split(":", 2)[0]);
    }

    public static boolean isLive(String source) {
        return exchange(source) != null;
    }

    /** Whether a source is live and has the instruments of a market. */
    public static boolean has(String source, Venue venue) {
        final Exchange exchange = exchange(source);
        return exchange != null && exchange.venues().contains(venue);
    }

    /** The addresses that a live source connects to. */
    static LiveSettings settings(String source, LiveSettings live) {
        final String address = source.startsWith(HTTP) ? source : source.substring(source.indexOf(':') + 1);
        final LiveSettings addressed = address.equals(source) && !source.startsWith(HTTP) ? live : live.at(address);
        final Exchange exchange = exchange(source);
        return exchange == null ? addressed : addressed.withBansOf(exchange);
    }

    /**
     * Finds the invalid settings of a live source without connecting to it.
     *
     * @throws IOException if its address is no URL, or the certificates cannot be read
     */
    public static void validate(String source, LiveSettings live) throws IOException {
        if (VenueRegistry.find(source) == null
                && !isUrl(source.startsWith(HTTP) ? source : source.substring(source.indexOf(':') + 1))) {
            throw new IOException(
                    "the address in source " + source + " must have the form http://HOST:PORT or https://HOST");
        }
        final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            settings(source, live).open(group);
        } finally {
            close(group);
        }
    }

    static boolean isUrl(String address) {
        try {
            final URI url = new URI(address);
            return address.matches("https?://.+") && url.getHost() != null && url.getPort() <= MAX_PORT;
        } catch (URISyntaxException _) {
            return false;
        }
    }

    /** @throws IOException if the source is not live or its trading rules cannot be loaded; nothing stays open then */
    public static Opened open(Plan plan) throws IOException {
        final Exchange exchange = exchange(plan.source);
        if (exchange == null) {
            throw new IOException("a live source must be " + String.join(", ", VenueRegistry.names())
                    + " or http://HOST:PORT, but is \"" + plan.source + "\"");
        }
        return open(FeedAdapter.of(exchange), plan);
    }

    /** As {@link #open(Plan)}, with the adapter given; the plan's source supplies only the address. */
    public static Opened open(FeedAdapter adapter, Plan plan) throws IOException {
        final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            final LiveSettings settings = settings(plan.source, plan.live);
            final LiveStream.Place place =
                    new LiveStream.Place(group, settings.open(group), new Mailbox(MAILBOX, plan.bell::ring));
            return adapter.open(plan, settings, place);
        } catch (RulesException | VenueBodies.BadRequestException e) {
            close(group); // exchanges also report rate limits and internal errors with HTTP 200 or 400
            throw NotThereYetException.rejected(String.valueOf(e.getMessage()), e);
        } catch (IOException | RuntimeException e) {
            close(group);
            throw e;
        }
    }

    static void close(EventLoopGroup group) {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
