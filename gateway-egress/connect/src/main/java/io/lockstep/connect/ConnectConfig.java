package io.lockstep.connect;

import com.typesafe.config.Config;
import io.lockstep.connect.kafka.KafkaEventSettings;
import io.lockstep.connect.notify.NotifySettings;
import io.lockstep.connect.orders.OrderSettings;
import io.lockstep.connect.postgres.PostgresSettings;
import io.lockstep.connect.redis.RedisSettings;
import io.lockstep.connect.runtime.LogSettings;
import io.lockstep.connect.traces.TraceSettings;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.secrets.Secrets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings of {@code ops/config/connect.conf}. A connector's settings are null if it is disabled. */
public record ConnectConfig(
        LogSettings log,
        String httpHost,
        int httpPort,
        Duration maxLag,
        @Nullable KafkaEventSettings kafkaEvents,
        @Nullable OrderSettings kafkaOrders,
        @Nullable PostgresSettings postgres,
        @Nullable RedisSettings redis,
        @Nullable NotifySettings notifications,
        @Nullable TraceSettings traces,
        @Nullable Path deployment) {

    /** @throws RuntimeException naming the invalid setting */
    public static ConnectConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("connect", file, settings);
        final Secrets secrets = Secrets.of(config);
        final boolean hasKafka = isSet(config, "kafka.bootstrap-servers");
        final boolean hasOrders = config.getBoolean("kafka.orders.enabled");
        if (hasOrders && !hasKafka) {
            throw new IllegalArgumentException("kafka.orders.enabled needs brokers: set kafka.bootstrap-servers");
        }
        final ConnectConfig loaded = new ConnectConfig(
                LogSettings.of(config),
                config.getString("http-host"),
                config.getInt("http-port"),
                config.getDuration("max-lag"),
                hasKafka && config.getBoolean("kafka.events.enabled") ? KafkaEventSettings.of(config, secrets) : null,
                hasOrders ? OrderSettings.of(config, secrets) : null,
                isSet(config, "postgres.url") ? PostgresSettings.of(config, secrets) : null,
                isSet(config, "redis.url") ? RedisSettings.of(config, secrets) : null,
                NotifySettings.of(config, secrets),
                isSet(config, "traces.endpoint") ? TraceSettings.of(config, secrets) : null,
                SettingsFile.ifDeployment(file));
        if (Stream.of(
                        loaded.kafkaEvents,
                        loaded.kafkaOrders,
                        loaded.postgres,
                        loaded.redis,
                        loaded.notifications,
                        loaded.traces)
                .allMatch(Objects::isNull)) {
            throw new IllegalArgumentException(
                    "no connector is enabled: set kafka.bootstrap-servers, postgres.url, redis.url,"
                            + " traces.endpoint or a channel in notify");
        }
        return loaded;
    }

    private static boolean isSet(Config config, String path) {
        return !config.getString(path).isBlank();
    }
}
