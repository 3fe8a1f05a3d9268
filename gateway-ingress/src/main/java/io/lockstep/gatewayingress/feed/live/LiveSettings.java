package io.lockstep.gatewayingress.feed.live;

import com.typesafe.config.Config;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.process.net.AddressBans;
import io.lockstep.process.net.Proxy;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.Trust;
import io.lockstep.process.net.VenueBodies;
import io.lockstep.process.secrets.Secrets;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code ops/config/live.conf}: how to reach the exchanges' public market data.
 *
 * @param proxy null for direct connections
 * @param certificates null for the host's trust store
 * @param delistings for the markets that announce delistings apart from their trading rules
 */
public record LiveSettings(
        Map<Venue, Hosts> hosts,
        @Nullable Proxy proxy,
        @Nullable Path certificates,
        long rulesRefreshNs,
        Path bans,
        Map<Venue, KeyedEndpoint> delistings) {
    /** One market's endpoints, and the headers of its REST requests. */
    public record Hosts(URI rest, URI streams, Map<String, String> headers) {
        public Hosts(URI rest, URI streams) {
            this(rest, streams, Map.of());
        }

        /** Both endpoints at one address: http://HOST:PORT or https://HOST:PORT. */
        public static Hosts at(String url) {
            return new Hosts(URI.create(url), URI.create(url.replaceFirst("^http", "ws")));
        }

        /** Reads two settings of {@code live.conf}. */
        public static Hosts of(Config live, String restPath, String streamsPath) {
            return new Hosts(uri(live, restPath), uri(live, streamsPath));
        }

        static URI uri(Config live, String path) {
            final URI uri = URI.create(live.getString(path));
            if (uri.getHost() == null) {
                throw new IllegalArgumentException(
                        "live." + path + " must be a URL such as https://HOST, but is \"" + uri + "\"");
            }
            return uri;
        }

        boolean usesTls() {
            return "https".equals(rest.getScheme()) || "wss".equals(streams.getScheme());
        }
    }

    /** @throws RuntimeException if a setting is invalid */
    public static LiveSettings of(Config config, Secrets secrets) {
        final Map<Venue, Hosts> hosts = new EnumMap<>(Venue.class);
        for (final Exchange exchange : VenueRegistry.EXCHANGES) {
            final FeedAdapter adapter = FeedAdapter.of(exchange);
            exchange.venues().forEach(venue -> hosts.put(venue, adapter.hosts(venue, config)));
        }
        final Map<Venue, KeyedEndpoint> delistings = new EnumMap<>(Venue.class);
        for (final Venue venue : hosts.keySet()) {
            KeyedEndpoint.of(
                            config,
                            VenueRegistry.exchange(venue).name() + "." + Symbols.market(venue) + "-delistings",
                            secrets)
                    .ifPresent(endpoint -> delistings.put(venue, endpoint));
        }
        final String certificates = config.getString("certificates");
        return new LiveSettings(
                hosts,
                Proxy.parse(Secrets.readOnce(secrets.value(config.getString("proxy")))),
                certificates.isEmpty() ? null : Path.of(certificates),
                config.getDuration("rules-refresh").toNanos(),
                Path.of(config.getString("bans")),
                delistings);
    }

    public Hosts hosts(Venue venue) {
        return Objects.requireNonNull(hosts.get(venue));
    }

    /** A copy with one server for all markets. */
    public LiveSettings at(String url) {
        final Map<Venue, Hosts> replaced = new EnumMap<>(hosts);
        replaced.replaceAll((_, _) -> Hosts.at(url));
        return new LiveSettings(replaced, proxy, certificates, rulesRefreshNs, bans, delistings);
    }

    /** Bans are recorded by host. A relay or paper venue can serve several exchanges on one, so each then has its own record. */
    public LiveSettings withBansOf(Exchange exchange) {
        final String host = String.valueOf(
                        hosts(exchange.venues().getFirst()).rest().getHost())
                .toLowerCase(Locale.ROOT);
        return exchange.equals(VenueRegistry.DEFAULT)
                        || FeedAdapter.of(exchange).origin(host) != MarketOrigin.UNKNOWN
                ? this
                : new LiveSettings(
                        hosts, proxy, certificates, rulesRefreshNs, bans.resolve("_" + exchange.name()), delistings);
    }

    /** @throws IOException if the certificates are needed and cannot be read */
    public VenueBodies open(EventLoopGroup group) throws IOException {
        final boolean usesTls = hosts.values().stream().anyMatch(Hosts::usesTls);
        final Trust trust = certificates == null || !usesTls ? Trust.ofThisMachine() : Trust.only(certificates);
        return new VenueBodies(group, new Route(trust, proxy), new AddressBans(bans));
    }
}
