package io.lockstep.offsite;

import com.typesafe.config.Config;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.secrets.Secret;
import io.lockstep.process.secrets.Secrets;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code ops/config/offsite.conf}.
 *
 * @param prefix empty, or ending with a slash
 * @param accessKey null, like {@code secretKey}, for the SDK's default credentials
 */
record OffsiteConfig(
        String bucket,
        String prefix,
        String region,
        @Nullable URI endpoint,
        @Nullable Secret accessKey,
        @Nullable Secret secretKey,
        Path backupDir,
        Duration interval,
        boolean deletesCold,
        String httpHost,
        int httpPort) {
    private static final Pattern URL = Pattern.compile("s3://([a-z0-9][a-z0-9.-]{1,62})(?:/+(.*?))?/*");

    static OffsiteConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("offsite", file, settings);
        final Matcher url = URL.matcher(config.getString("url"));
        if (!url.matches()) {
            throw new IllegalArgumentException("offsite.url must be s3://BUCKET or s3://BUCKET/PREFIX, but is \""
                    + config.getString("url") + "\"");
        }
        final String endpoint = config.getString("endpoint");
        if (!endpoint.matches("(https?://[^/@ ]+/?)?")) {
            throw new IllegalArgumentException(
                    "offsite.endpoint must be http://HOST:PORT or https://HOST:PORT, without a path or credentials");
        }
        if (!config.getString("region").matches("[\\w-]+")) {
            throw new IllegalArgumentException(
                    "offsite.region must be a name such as eu-west-1, but is \"" + config.getString("region") + "\"");
        }
        final boolean hasKeys = !config.getString("access-key").isEmpty();
        if (hasKeys == config.getString("secret-key").isEmpty()) {
            throw new IllegalArgumentException("offsite.access-key and offsite.secret-key must be set together");
        }
        if (config.getDuration("interval").toMillis() < 100) {
            throw new IllegalArgumentException(
                    "offsite.interval must be at least 100ms, but is " + config.getString("interval"));
        }
        final Secrets secrets = Secrets.of(config);
        final String prefix = Objects.toString(url.group(2), "");
        return new OffsiteConfig(
                url.group(1),
                prefix.isEmpty() ? "" : prefix + "/",
                config.getString("region"),
                endpoint.isEmpty() ? null : URI.create(endpoint),
                hasKeys ? secrets.value(config.getString("access-key")) : null,
                hasKeys ? secrets.value(config.getString("secret-key")) : null,
                Path.of(config.getString("backup-dir")),
                config.getDuration("interval"),
                config.getBoolean("delete-cold"),
                config.getString("http-host"),
                config.getInt("http-port"));
    }

    String url() {
        return "s3://" + bucket + "/" + prefix;
    }
}
