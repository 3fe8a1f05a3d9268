package io.lockstep.bots.runner;

import com.typesafe.config.Config;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secret;
import io.lockstep.process.secrets.Secrets;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A runner's settings; {@code ops/config/runner.conf} documents them. */
record RunnerConfig(
        boolean isListed,
        String name,
        String edgeUrl,
        Secret apiKey,
        @Nullable Path caFile,
        ClusterAddress cluster,
        PrincipalsSource principals,
        String principal,
        String strategies,
        Path dataDir,
        String python,
        List<String> environment,
        @Nullable Path file,
        boolean isOffline,
        boolean isSynthetic,
        boolean isStrict,
        boolean mayRunBesideGateway,
        String httpHost,
        int httpPort) {
    RunnerConfig {
        environment = List.copyOf(environment);
        if (!name.matches("[a-z0-9][a-z0-9-]{0,31}")) {
            throw new IllegalArgumentException(
                    "the runner's name must have up to 32 lowercase letters, digits and hyphens, but is \"" + name
                            + "\": choose one with --name");
        }
    }

    /** @throws RuntimeException that names the invalid setting */
    static RunnerConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("runner", file, settings);
        final Secrets secrets = Secrets.of(config);
        final String caFile = config.getString("ca-file");
        final int id = config.getInt("id");
        return new RunnerConfig(
                id != 0,
                id != 0
                        ? Integer.toString(id)
                        : config.getString("name").isEmpty() ? hostName() : config.getString("name"),
                config.getString("edge-url"),
                secrets.value(config.getString("api-key")),
                caFile.isEmpty() ? null : Path.of(caFile),
                ClusterAddress.of(config),
                PrincipalsSource.of(config, secrets),
                config.getString("principal"),
                config.getString("strategies"),
                Path.of(config.getString("data-dir")).toAbsolutePath(),
                config.getString("python"),
                config.getStringList("environment"),
                file,
                config.getBoolean("offline"),
                config.getBoolean("synthetic"),
                config.getBoolean("strict"),
                config.getBoolean("beside-gateway"),
                config.getString("http-host"),
                config.getInt("http-port"));
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost()
                    .getHostName()
                    .replaceFirst("\\..*", "")
                    .toLowerCase(Locale.ROOT)
                    .replace('_', '-');
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    "this machine's host name does not resolve: name the runner with --name", e);
        }
    }
}
