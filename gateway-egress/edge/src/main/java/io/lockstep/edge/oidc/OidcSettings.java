package io.lockstep.edge.oidc;

import com.typesafe.config.Config;
import io.lockstep.process.secrets.Secret;
import io.lockstep.process.secrets.Secrets;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code oidc} of edge.conf.
 *
 * @param clientSecret null for a public client
 * @param roleLifetime zero is unlimited
 * @param caFile null trusts the host's certificates
 */
public record OidcSettings(
        String issuer,
        String clientId,
        @Nullable Secret clientSecret,
        List<String> scopes,
        String label,
        String usernameClaim,
        List<RoleRule> rules,
        Duration sessionLifetime,
        Duration roleLifetime,
        @Nullable Path caFile) {
    public OidcSettings {
        scopes = List.copyOf(scopes);
        rules = List.copyOf(rules);
        if (!isSecure(issuer) || issuer.contains("/.well-known/")) {
            throw new IllegalArgumentException("oidc.issuer must be the provider's https URL without /.well-known/"
                    + " (http only on this machine), but is \"" + issuer + '"');
        } else if (clientId.isBlank()) {
            throw new IllegalArgumentException(
                    "oidc.client-id is empty: register the edge at the provider, and set its ID");
        } else if (rules.isEmpty()) {
            throw new IllegalArgumentException("oidc.roles is empty, so no user could sign in: add a rule such as"
                    + " { claim = groups, value = staff, roles = [viewer] }");
        } else if (sessionLifetime.compareTo(Duration.ofMinutes(1)) < 0) {
            throw new IllegalArgumentException("oidc.session-lifetime must be at least 1m, but is "
                    + sessionLifetime.toMillis() + " ms: write it with a unit, such as 8h");
        } else if (!roleLifetime.isZero() && roleLifetime.compareTo(sessionLifetime) < 0) {
            throw new IllegalArgumentException("oidc.role-lifetime must be 0, or at least session-lifetime, but is "
                    + roleLifetime.toMillis() + " ms: write it with a unit, such as 30d");
        }
    }

    /** Null if single sign-on is off. */
    public static @Nullable OidcSettings of(Config oidc, Secrets secrets) {
        if (oidc.getString("issuer").isEmpty()) {
            return null;
        }
        final String secret = oidc.getString("client-secret");
        final String caFile = oidc.getString("ca-file");
        return new OidcSettings(
                oidc.getString("issuer"),
                oidc.getString("client-id"),
                secret.isEmpty() ? null : secrets.value(secret),
                oidc.getStringList("scopes"),
                oidc.getString("label"),
                oidc.getString("username-claim"),
                oidc.getConfigList("roles").stream().map(RoleRule::of).toList(),
                oidc.getDuration("session-lifetime"),
                oidc.getDuration("role-lifetime"),
                caFile.isEmpty() ? null : Path.of(caFile));
    }

    /** Whether a URL uses TLS, or stays on this machine. */
    public static boolean isSecure(String url) {
        try {
            final URI uri = URI.create(url);
            return uri.getHost() != null
                    && ("https".equals(uri.getScheme())
                            || ("http".equals(uri.getScheme())
                                    && List.of("localhost", "127.0.0.1", "[::1]")
                                            .contains(uri.getHost())));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
