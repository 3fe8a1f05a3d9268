package io.lockstep.process.secrets;

import com.typesafe.config.Config;
import io.lockstep.process.secrets.VaultSettings.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs in to Vault when a token is first needed, and renews the token in the background after half of its lifetime. */
final class VaultToken {
    private static final Logger LOG = LoggerFactory.getLogger(VaultToken.class);
    private static final long RETRY_MS = TimeUnit.SECONDS.toMillis(10);

    private final VaultApi api;
    private final Login login;
    private @Nullable String token;

    /** Counts logins, so that the renewals of an earlier token end. */
    private long generation;

    VaultToken(VaultApi api, Login login) {
        this.api = api;
        this.login = login;
    }

    synchronized String get() throws IOException {
        if (token == null) {
            token = switch (login) {
                case Login.Token(Secret given) -> lookUp(given.read());
                case Login.AppRole(String mount, Secret roleId, Secret secretId) ->
                    logIn(mount, Map.of("role_id", roleId.read(), "secret_id", secretId.read()));
                case Login.Kubernetes kubernetes ->
                    logIn(
                            kubernetes.mount(),
                            Map.of("role", kubernetes.role(), "jwt", serviceAccountToken(kubernetes)));
            };
        }
        return token;
    }

    /** The next {@link #get} logs in again, with credentials that are read again. */
    synchronized void discard() {
        token = null;
        generation++;
    }

    /** Kubernetes mounts this file world-readable, so it is not read as a {@link Secret}. */
    private static String serviceAccountToken(Login.Kubernetes login) throws IOException {
        if (!Files.isReadable(login.tokenFile())) {
            throw new IOException("cannot read the service account token " + login.tokenFile()
                    + ": check vault.kubernetes.token-file");
        }
        return Files.readString(login.tokenFile()).strip();
    }

    private String lookUp(String given) throws IOException {
        try {
            final Config info = api.get("auth/token/lookup-self", given);
            if (info.hasPath("data.renewable") && info.getBoolean("data.renewable")) {
                renewAfter(halfOf(info.getLong("data.ttl")));
            }
        } catch (VaultApi.StatusException e) {
            if (e.status() != VaultApi.FORBIDDEN) {
                throw e;
            }
            // A token without the default policy may read secrets, but neither look itself up nor renew itself.
        }
        return given;
    }

    private String logIn(String mount, Map<String, String> credentials) throws IOException {
        final Config response;
        try {
            response = api.post("auth/" + mount + "/login", "", credentials);
        } catch (VaultApi.StatusException e) {
            throw new IOException("the login at auth/" + mount + " failed: " + e.getMessage(), e);
        }
        if (!response.hasPath("auth.client_token")) {
            throw new IOException("the login at auth/" + mount + " returned no token: check vault.address");
        }
        scheduleRenewal(response);
        return response.getString("auth.client_token");
    }

    private void scheduleRenewal(Config response) {
        if (response.hasPath("auth.renewable") && response.getBoolean("auth.renewable")) {
            renewAfter(halfOf(response.getLong("auth.lease_duration")));
        }
    }

    private static long halfOf(long seconds) {
        return TimeUnit.SECONDS.toMillis(seconds) / 2;
    }

    private void renewAfter(long delayMs) {
        final long of = generation;
        if (delayMs > 0) {
            CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(() -> renew(of, delayMs));
        }
    }

    private synchronized void renew(long of, long lastDelayMs) {
        if (of != generation || token == null) {
            return;
        }
        try {
            scheduleRenewal(api.post("auth/token/renew-self", token, Map.of()));
        } catch (IOException e) {
            if (e instanceof VaultApi.StatusException error && error.status() == VaultApi.FORBIDDEN) {
                discard(); // expired or revoked
            } else {
                LOG.warn("cannot renew the Vault token: {}", e.getMessage());
                renewAfter(Math.min(lastDelayMs, RETRY_MS));
            }
        }
    }
}
