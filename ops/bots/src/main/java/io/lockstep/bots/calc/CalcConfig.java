package io.lockstep.bots.calc;

import com.typesafe.config.Config;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of {@code ./lockstep calc}; {@code ops/config/calc.conf} documents them. */
record CalcConfig(
        Path worker,
        int workers,
        Duration hangTimeout,
        ClusterAddress cluster,
        PrincipalsSource principals,
        String principalName,
        String strategies,
        String httpHost,
        int httpPort) {
    private static final int MAX_WORKERS = 256;

    /** @throws RuntimeException that names the invalid setting */
    static CalcConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("calc", file, settings);
        final int workers = config.getInt("workers");
        if (config.getString("worker").isEmpty()) {
            throw new IllegalArgumentException("no Python file is given: add --worker model.py");
        } else if (workers < 1 || workers > MAX_WORKERS) {
            throw new IllegalArgumentException("workers must be 1 to " + MAX_WORKERS + ", but is " + workers);
        } else if (config.getDuration("hang-timeout").isNegative()) {
            throw new IllegalArgumentException(
                    "hang-timeout must not be negative, but is " + config.getString("hang-timeout"));
        }
        return new CalcConfig(
                Path.of(config.getString("worker")),
                workers,
                config.getDuration("hang-timeout"),
                ClusterAddress.of(config),
                PrincipalsSource.of(config, Secrets.of(config)),
                config.getString("principal"),
                config.getString("strategies"),
                config.getString("http-host"),
                config.getInt("http-port"));
    }

    Principals.Principal principal() throws IOException {
        final Principals all = principals.read();
        for (final String name : principalName.isEmpty() ? all.names() : List.of(principalName)) {
            if (all.require(name).role() == Role.FEED) {
                return all.require(name);
            }
        }
        throw new IOException("the principal must have the role FEED, but "
                + (principalName.isEmpty() ? "none in the principals file has" : principalName + " does not")
                + ": change the setting principal or principals");
    }
}
