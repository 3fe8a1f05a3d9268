package io.lockstep.history.download;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.process.deployment.ConfigFiles;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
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
