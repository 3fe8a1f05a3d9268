package io.lockstep.history.download;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.ExchangeList;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.secrets.Secrets;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The settings of {@code ops/config/history.conf}. */
public record HistorySettings(Config config) {
    /**
     * @param file the user's overrides; null if there is none
     * @param settings each {@code path=value}
     * @throws IllegalArgumentException that names the wrong setting
     */
    public static HistorySettings load(@Nullable Path file, List<String> settings) {
        try {
            return new HistorySettings(ConfigFiles.load("history", file, settings));
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * As {@link #load}. Without a file, the endpoints and the proxy are those of a deployment.
     *
     * @param deployment null, or a file of another kind, if there is none
     */
    public static HistorySettings load(@Nullable Path file, @Nullable Path deployment, List<String> settings) {
        final HistorySettings own = load(file, settings);
        if (file != null || deployment == null) {
            return own;
        }
        try {
            return SettingsFile.ifDeployment(deployment) == null
                    ? own
                    : own.connectingAs(ConfigFiles.loadConnections("history", deployment, settings));
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** As {@link #load(Path, Path, List)}, and also with the servers of the deployment's {@code trading.exchange}. */
    public static HistorySettings forWarmUp(@Nullable Path file, @Nullable Path deployment, List<String> settings) {
        final HistorySettings loaded = load(file, deployment, settings);
        return file != null || deployment == null
                ? loaded
                : loaded.at(ExchangeList.in(ConfigFiles.loadPartly("trading", deployment))
                        .toString());
    }

    /** The cache in a folder, or the configured one if the folder is null. */
    public static HistoryCache cache(@Nullable Path folder) {
        return folder == null ? load(null, List.of()).cache() : new HistoryCache(folder);
    }

    /** With the endpoints, proxy and record of bans of another process. */
    public HistorySettings connectingAs(Config process) {
        return new HistorySettings(
                config.withValue("live", process.getValue("live")).withValue("vault", process.getValue("vault")));
    }

    /** With the endpoints of other settings. */
    public HistorySettings withHostsOf(HistorySettings other) {
        Config moved = config;
        for (final String exchange : VenueRegistry.names()) {
            moved = other.config.withOnlyPath("live." + exchange).withFallback(moved);
        }
        return new HistorySettings(moved);
    }

    /** @throws IllegalArgumentException if it refers to a secret that cannot be read */
    public String proxy() {
        return Secrets.readOnce(Secrets.of(config).value(config.getString("live.proxy")));
    }

    /** The connections as a settings file, for a process with another working directory, and without this one's variables and secrets. */
    public String connectionsFile() {
        final String certificates = config.getString("live.certificates");
        return ConfigFactory.parseMap(Map.of(
                        "live.proxy",
                        proxy(),
                        "live.certificates",
                        certificates.isEmpty()
                                ? ""
                                : Path.of(certificates).toAbsolutePath().toString()))
                .withFallback(config.withoutPath("cache").withoutPath("vault"))
                .atKey("history")
                .root()
                .render(ConfigRenderOptions.concise());
    }

    /** @param exchanges separated by commas: each NAME, or NAME:URL to send that exchange's requests to another server */
    public HistorySettings at(String exchanges) {
        Config moved = config;
        for (final String exchange : exchanges.split(",", -1)) {
            final String[] parts = exchange.strip().split(":", 2);
            final String paths = "(?i)(live\\.)?" + Pattern.quote(parts[0]) + "[.-][a-z-]*(rest|archive)";
            for (final Map.Entry<String, ConfigValue> setting : config.entrySet()) {
                if (parts.length > 1 && setting.getKey().matches(paths)) {
                    moved = moved.withValue(setting.getKey(), ConfigValueFactory.fromAnyRef(parts[1]));
                }
            }
        }
        return new HistorySettings(moved);
    }

    public HistoryCache cache() {
        return new HistoryCache(Path.of(config.getString("cache")));
    }

    /** A base URL, without a trailing slash. */
    public String url(String path) {
        final String url = config.getString(path).replaceFirst("/+$", "");
        if (!url.matches("https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?")
                || URI.create(url).getHost() == null) {
            throw new IllegalArgumentException(path + " must be an address like https://HOST, but is '" + url + "'");
        }
        return url;
    }
}
