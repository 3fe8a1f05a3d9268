package io.lockstep.process.secrets;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValueFactory;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.net.HttpCall;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.Trust;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpRequest;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Requests to Vault's HTTP API. Redirects are not followed, so a token goes only to the configured address. */
final class VaultApi {
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;

    private static final int OK = 200;
    private static final int TOO_MANY = 429;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int SEALED = 503;
    private static final int MAX_RESPONSE_BYTES = 4 << 20;

    /** Vault responded with an error. */
    static final class StatusException extends IOException {
        private final int status;

        private StatusException(int status, String message) {
            super(
                    message,
                    status >= FIRST_SERVER_ERROR || status == TOO_MANY
                            ? new NotThereYetException(message, null)
                            : null);
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    private final VaultSettings settings;
    private @Nullable Route route;

    VaultApi(VaultSettings settings) {
        this.settings = settings;
    }

    Config get(String path, String token) throws IOException {
        return send(request(path, token).GET());
    }

    /** @param token empty for a login */
    Config post(String path, String token, Map<String, String> body) throws IOException {
        final String json = ConfigValueFactory.fromMap(body).render(ConfigRenderOptions.concise());
        return send(request(path, token)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(String path, String token) throws IOException {
        final HttpRequest.Builder request =
                HttpRequest.newBuilder(settings.address().resolve(path));
        if (!token.matches("[!-~]*")) { // HttpRequest would print the value in its own error
            throw new IOException("the Vault token must be one word of ASCII characters");
        }
        if (!token.isEmpty()) {
            request.header("X-Vault-Token", token);
        }
        if (!settings.namespace().isEmpty()) {
            request.header("X-Vault-Namespace", settings.namespace());
        }
        return request;
    }

    private Config send(HttpRequest.Builder request) throws IOException {
        final HttpCall.Response response = exchange(request.build());
        final Config body = parse(response.text());
        final int status = response.status();
        if (status == OK) {
            return body;
        }
        final String errors = body.hasPath("errors")
                ? String.valueOf(body.getValue("errors").unwrapped()).replaceAll("\\s+", " ")
                : "";
        throw new StatusException(
                status,
                status == SEALED
                        ? "Vault is sealed or unavailable (HTTP 503)"
                        : ("Vault responded with HTTP " + status + " " + errors).strip());
    }

    private HttpCall.Response exchange(HttpRequest request) throws IOException {
        final Route toVault = route();
        final String vault = "Vault at " + settings.address().getAuthority();
        try {
            return HttpCall.send(toVault, request, settings.timeout(), MAX_RESPONSE_BYTES);
        } catch (TimeoutException e) {
            throw new NotThereYetException(
                    vault + " did not respond within " + settings.timeout().toMillis() + " ms", e);
        } catch (IOException e) {
            throw new NotThereYetException(vault + " is unreachable: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + vault);
        }
    }

    private static Config parse(String json) {
        try {
            return ConfigFactory.parseString(json, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON));
        } catch (ConfigException _) {
            return ConfigFactory.empty(); // the parser's message could quote a secret
        }
    }

    private synchronized Route route() throws IOException {
        if (route == null) {
            route = Route.ofEnvironment(Trust.of(settings.caFile()), Route.usesTls(settings.address()));
        }
        return route;
    }
}
