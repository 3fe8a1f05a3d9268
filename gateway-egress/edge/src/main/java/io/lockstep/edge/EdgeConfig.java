package io.lockstep.edge;

import com.typesafe.config.Config;
import io.lockstep.edge.telegram.TelegramSettings;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.process.GatewayAnnouncement;
import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secret;
import io.lockstep.process.secrets.Secrets;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An edge's settings; {@code ops/config/edge.conf} documents them.
 *
 * @param certificate null is plain HTTP
 * @param certificateKey null is plain HTTP. A literal is the name of a file, which may be world-readable, as it always could
 * @param people null keeps them in memory only
 * @param dataDir null where no member's files are on this machine
 * @param deployment the deployment file; null if there is none
 */
public record EdgeConfig(
        ClusterAddress cluster,
        String host,
        int port,
        @Nullable Path certificate,
        @Nullable Secret certificateKey,
        String mode,
        boolean isStrict,
        PrincipalsSource principals,
        @Nullable Path people,
        int sourceId,
        String strategies,
        @Nullable Path dataDir,
        Path history,
        IdentitySettings identity,
        @Nullable TelegramSettings telegram,
        List<HostPort> gateways,
        @Nullable Path deployment) {
    private static final String LOOPBACK = "127.0.0.1";

    public EdgeConfig {
        if ((certificate == null) != (certificateKey == null)) {
            throw new IllegalArgumentException("certificate and certificate-key must be set together");
        }
        if (certificate == null && !isLoopback(host)) {
            throw new IllegalArgumentException(
                    "host = " + host + " is reachable from other machines, so it requires TLS:"
                            + " set certificate and certificate-key, or host = 127.0.0.1 and use an ssh tunnel");
        }
        if (identity.oidc() != null && identity.publicUrl().isEmpty() && !isLoopback(host)) {
            throw new IllegalArgumentException("single sign-on with host = " + host
                    + " requires public-url: set it to the edge's URL in users' browsers");
        }
        if (!List.of("PAPER", "LIVE").contains(mode)) {
            throw new IllegalArgumentException("mode must be PAPER or LIVE, not " + mode);
        }
    }

    /** An edge on a free loopback port, which keeps its users in memory. */
    public static EdgeConfig local(ClusterAddress cluster, Path principals, int sourceId, @Nullable Path dataDir) {
        return local(cluster, principals, sourceId, dataDir, false);
    }

    public static EdgeConfig local(
            ClusterAddress cluster, Path principals, int sourceId, @Nullable Path dataDir, boolean isStrict) {
        return new EdgeConfig(
                cluster,
                LOOPBACK,
                0,
                null,
                null,
                "PAPER",
                isStrict,
                PrincipalsSource.inFile(principals),
                null,
                sourceId,
                "",
                dataDir,
                HistorySettings.cache(null).root(),
                IdentitySettings.DEFAULT,
                null,
                List.of(),
                null);
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("host = " + host + ": this machine has no such address", e);
        }
    }

    /** @throws RuntimeException that names the invalid setting */
    public static EdgeConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("edge", file, settings);
        final Secrets secrets = Secrets.of(config);
        final String key = config.getString("certificate-key");
        return new EdgeConfig(
                ClusterAddress.of(config),
                config.getString("host"),
                config.getInt("port"),
                path(config, "certificate"),
                key.isEmpty() ? null : secrets.value(key),
                config.getString("mode"),
                config.getBoolean("strict"),
                PrincipalsSource.of(config, secrets),
                Path.of(config.getString("people")),
                config.getInt("source-id"),
                config.getString("strategies"),
                path(config, "data-dir"),
                Path.of(config.getString("history")),
                IdentitySettings.of(config, secrets),
                TelegramSettings.of(config.getConfig("telegram"), secrets),
                config.getStringList("gateways").stream()
                        .map(text -> HostPort.parse("gateways", text))
                        .toList(),
                SettingsFile.ifDeployment(file));
    }

    private static @Nullable Path path(Config config, String name) {
        final String text = config.getString(name);
        return text.isEmpty() ? null : Path.of(text);
    }

    List<HostPort> gatewayAddresses() {
        return gateways.isEmpty() ? GatewayAnnouncement.statusAddresses(cluster.members()) : gateways;
    }

    List<DeployedProcess> runners() {
        return deployment == null ? List.of() : Deployment.load(deployment).all(ProcessKind.RUNNER);
    }
}
