package io.lockstep.history.download;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.process.deployment.ConfigFiles;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

    /** The cache in a folder, or the configured one if the folder is null. */
    public static HistoryCache cache(@Nullable Path folder) {
        return folder == null ? load(null, List.of()).cache() : new HistoryCache(folder);
    }

    /** With the endpoints, proxy and record of bans of another process. */
    public HistorySettings with(Config live) {
        return new HistorySettings(config.withValue("live", live.root()));
    }

    /** @param exchange NAME, or NAME:URL to send all requests to another server */
    public HistorySettings at(String exchange) {
        final String[] parts = exchange.split(":", 2);
        Config moved = config;
        for (final Map.Entry<String, ConfigValue> setting : config.entrySet()) {
            if (parts.length > 1 && setting.getKey().matches(".*(rest|archive)")) {
                moved = moved.withValue(setting.getKey(), ConfigValueFactory.fromAnyRef(parts[1]));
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
