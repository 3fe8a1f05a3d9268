package io.lockstep.gatewayingress.feed.live;

import com.typesafe.config.Config;
import io.lockstep.process.secrets.Secret;
import io.lockstep.process.secrets.Secrets;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A REST host with market data that needs an API key, but no signature. */
public record KeyedEndpoint(URI rest, Secret apiKey) {
    private static final Logger LOG = LoggerFactory.getLogger(KeyedEndpoint.class);

    /** Empty without a key. The reference can be a gateway's, so one that this process cannot use is only a warning. */
    public static Optional<KeyedEndpoint> of(Config live, String path, Secrets secrets) {
        if (!live.hasPath(path) || live.getString(path + ".api-key").isEmpty()) {
            return Optional.empty();
        }
        final URI rest = LiveSettings.Hosts.uri(live, path + ".rest");
        try {
            return Optional.of(new KeyedEndpoint(rest, secrets.value(live.getString(path + ".api-key"))));
        } catch (IllegalArgumentException e) {
            LOG.warn("live.{} is not read, because its api-key is unusable: {}", path, e.getMessage());
            return Optional.empty();
        }
    }

    /** Reads the key again for each request, because it can be rotated. */
    public Map<String, String> header(String name) throws IOException {
        final String key = apiKey.read();
        if (!key.matches("\\p{Graph}+")) {
            throw new IOException("an API key must be one word of ASCII characters: correct " + apiKey);
        }
        return Map.of(name, key);
    }
}
