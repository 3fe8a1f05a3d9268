package io.lockstep.process.secrets;

import com.typesafe.config.Config;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** How Vault is reached; {@code ops/config/vault.conf} describes each setting. */
record VaultSettings(
        URI address, String namespace, @Nullable Path caFile, Duration timeout, Login login) {
    /** An authentication method and its credentials. */
    sealed interface Login {
        record Token(Secret token) implements Login {}

        record AppRole(String mount, Secret roleId, Secret secretId) implements Login {}

        record Kubernetes(String mount, String role, Path tokenFile) implements Login {}
    }

    /** @param needed the reference that needs Vault, for errors */
    static VaultSettings of(Config vault, VaultPath needed) {
        final String address = vault.getString("address").strip().replaceFirst("/+$", "");
        if (!address.matches("https?://[^/?#@\\s]+(/[^?#\\s]*)?")) {
            throw new IllegalArgumentException(needed + " needs vault.address or VAULT_ADDR, such as"
                    + " https://vault.example.com:8200, but it is " + (address.isEmpty() ? "not set" : "no such URL"));
        }
        final Duration timeout = vault.getDuration("timeout");
        if (!timeout.isPositive()) {
            throw new IllegalArgumentException("vault.timeout must be positive, but is " + timeout.toMillis() + "ms");
        }
        final String caFile = vault.getString("ca-file");
        return new VaultSettings(
                URI.create(address + "/v1/"),
                vault.getString("namespace"),
                caFile.isEmpty() ? null : Path.of(caFile),
                timeout,
                login(vault));
    }

    private static Login login(Config vault) {
        final Secrets local = Secrets.withoutVault();
        final String method = vault.getString("auth").toLowerCase(Locale.ROOT);
        return switch (method) {
            case "token" -> new Login.Token(local.value(required(vault, "token")));
            case "approle" ->
                new Login.AppRole(
                        required(vault, "approle.mount"),
                        local.value(required(vault, "approle.role-id")),
                        local.value(required(vault, "approle.secret-id")));
            case "kubernetes" ->
                new Login.Kubernetes(
                        required(vault, "kubernetes.mount"),
                        required(vault, "kubernetes.role"),
                        Path.of(required(vault, "kubernetes.token-file")));
            default ->
                throw new IllegalArgumentException(
                        "vault.auth must be token, approle or kubernetes, but is \"" + method + "\"");
        };
    }

    private static String required(Config vault, String path) {
        final String value = vault.getString(path);
        if (value.isBlank()) {
            throw new IllegalArgumentException(
                    "vault." + path + " must be set, because vault.auth is " + vault.getString("auth"));
        }
        return value;
    }
}
