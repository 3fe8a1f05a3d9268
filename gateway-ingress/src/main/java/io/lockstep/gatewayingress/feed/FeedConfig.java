package io.lockstep.gatewayingress.feed;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.process.ConfigFiles;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secrets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A feed's settings; {@code ops/config/feed.conf} says what each means. */
public record FeedConfig(
        ClusterAddress cluster,
        PrincipalsSource principals,
        String principal,
        int sourceId,
        String source,
        boolean relaysExchange,
        Speed speed,
        long seed,
        long silenceTimeoutNs,
        int windowLength,
        long batchIntervalNs,
        LiveSettings live,
        String httpHost,
        int httpPort) {
    private static final Duration AUTO_BATCH_INTERVAL = Duration.ofMillis(1);
    private static final Duration MAX_BATCH_INTERVAL = Duration.ofMillis(20);
    private static final int MANY_CORES = 8;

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
                config.getBoolean("relays-exchange"),
                Speed.parse(config.getString("speed")),
                config.getLong("seed"),
                config.getDuration("silence-timeout").toNanos(),
                ConfigFiles.length(config, "window-length"),
                batchIntervalNs(config),
                LiveSettings.of(config.getConfig("live"), secrets),
                config.getString("http-host"),
                config.getInt("http-port"));
    }

    private static long batchIntervalNs(Config config) {
        final String path = "batch-interval";
        if (config.getString(path).equalsIgnoreCase("auto")) {
            return Runtime.getRuntime().availableProcessors() < MANY_CORES ? AUTO_BATCH_INTERVAL.toNanos() : 0;
        }
        final Duration interval = config.getDuration(path);
        if (interval.isNegative() || interval.compareTo(MAX_BATCH_INTERVAL) > 0) {
            throw new ConfigException.BadValue(
                    config.getValue(path).origin(),
                    path,
                    "must be auto, or from 0 to " + MAX_BATCH_INTERVAL.toMillis() + "ms, but is "
                            + config.getString(path));
        }
        return interval.toNanos();
    }
}
