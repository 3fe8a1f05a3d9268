package io.lockstep.gatewayingress.feed;

import com.typesafe.config.Config;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secrets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A feed's settings; {@code ops/config/feed.conf} says what each means. */
public record FeedConfig(
        ClusterAddress cluster,
        PrincipalsSource principals,
        String principal,
        int sourceId,
        String source,
        Map<Exchange, String> sources,
        boolean relaysExchange,
        Speed speed,
        long seed,
        long silenceTimeoutNs,
        int windowLength,
        boolean fullRecording,
        LiveSettings live,
        String httpHost,
        int httpPort) {

    /** @throws RuntimeException that says what is wrong */
    public static FeedConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("feed", file, settings);
        final Secrets secrets = Secrets.of(config);
        return new FeedConfig(
                ClusterAddress.of(config),
                PrincipalsSource.of(config, secrets),
                config.getString("principal"),
                config.getInt("source-id"),
                config.getString("source"),
                sources(config.getConfig("sources")),
                config.getBoolean("relays-exchange"),
                Speed.parse(config.getString("speed")),
                config.getLong("seed"),
                config.getDuration("silence-timeout").toNanos(),
                ConfigFiles.length(config, "window-length"),
                config.getBoolean("full-recording"),
                LiveSettings.of(config.getConfig("live"), secrets),
                config.getString("http-host"),
                config.getInt("http-port"));
    }

    private static Map<Exchange, String> sources(Config entries) {
        final Map<Exchange, String> sources = new HashMap<>();
        for (final String name : entries.root().keySet()) {
            final Exchange exchange = VenueRegistry.find(name);
            if (exchange == null) {
                throw new IllegalArgumentException(
                        "sources has the entry " + name + ", but its names must be among " + VenueRegistry.names());
            }
            final String value = entries.getString(name);
            final String address = value.replaceFirst("^" + name + ":", "");
            if (!value.equals(name) && !LiveFeeds.isUrl(address)) {
                throw new IllegalArgumentException("sources." + name + " must be " + name
                        + " or a URL such as http://HOST:PORT, but is \"" + value + '"');
            }
            sources.put(exchange, value.equals(name) ? name : name + ":" + address);
        }
        return Map.copyOf(sources);
    }

    /** The source of an exchange's instruments, in the forms of the setting {@code source}. */
    public Optional<String> sourceOf(Exchange exchange) {
        final Exchange served = LiveFeeds.exchange(source);
        return Optional.ofNullable(
                sources.getOrDefault(exchange, served == null || served.equals(exchange) ? source : null));
    }

    /** The sources that these instruments use. */
    List<String> sourcesOf(List<InstrumentKey> keys) {
        return keys.stream()
                .flatMap(key -> sourceOf(VenueRegistry.exchange(key.venue())).stream())
                .distinct()
                .toList();
    }
}
