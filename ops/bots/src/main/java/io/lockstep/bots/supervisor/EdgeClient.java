package io.lockstep.bots.supervisor;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.oidc.OidcSettings;
import io.lockstep.process.net.HttpCall;
import io.lockstep.process.net.Route;
import io.lockstep.process.secrets.Secret;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/** A client of the edge's API, for the supervisor's commands and for runners. */
public final class EdgeClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** The edge may have to wait for members that do not respond. */
    private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(3);

    private static final int COMMAND_ATTEMPTS = 3;

    /** The edge responded with an error. The message is its detail and remedy. */
    public static final class ProblemException extends IOException {
        private final int status;

        private ProblemException(int status, String message) {
            super(message);
            this.status = status;
        }

        public int status() {
            return status;
        }
    }

    private final String url;
    private final String key;
    private final Route route;

    /** @throws IOException if an argument is unusable */
    public EdgeClient(String url, Secret apiKey, Route route) throws IOException {
        if (!OidcSettings.isSecure(url)) {
            throw new IOException("the edge's URL must begin with https:// (http:// only for this machine), but is \""
                    + url.replaceFirst("#.*", "") + '"');
        }
        this.url = URI.create(url).getScheme() + "://" + URI.create(url).getRawAuthority();
        try {
            key = apiKey.read();
        } catch (IOException e) {
            throw new IOException("no API key: " + e.getMessage() + ". Create one on the dashboard's API keys page", e);
        }
        if (!key.matches("[!-~]+")) { // HttpRequest would print the key in its own error
            throw new IOException("the API key in " + apiKey + " must be one word of ASCII characters");
        }
        this.route = route;
    }

    /** The path of a bot. */
    static String path(String bot) {
        return "/v1/bots/" + URLEncoder.encode(bot, StandardCharsets.UTF_8).replace("+", "%20");
    }

    public JsonNode get(String path) throws IOException {
        return json(send(request("GET", path, new byte[0]), TIMEOUT));
    }

    public <T> T post(String path, Object body, Class<T> response) throws IOException {
        return Json.MAPPER.treeToValue(json(send(request("POST", path, Json.bytes(body)), TIMEOUT)), response);
    }

    /** Posts to a route whose response is empty. */
    public void post(String path, Object body) throws IOException {
        send(request("POST", path, Json.bytes(body)), TIMEOUT);
    }

    public byte[] download(String path) throws IOException {
        return send(request("GET", path, new byte[0]), TRANSFER_TIMEOUT);
    }

    /** Sends a command, and repeats it under the same idempotency key while its outcome is unknown. */
    JsonNode command(String method, String path, byte[] body) throws IOException {
        final HttpRequest.Builder request = request(method, path, body)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .header("Idempotency-Key-New", "true");
        for (int attempt = 0; attempt < COMMAND_ATTEMPTS; attempt++) {
            final JsonNode result = json(send(request, TRANSFER_TIMEOUT));
            if (!result.path("outcome").asText().equals("unknown")) {
                return result;
            }
        }
        throw new IOException(
                "the cell did not respond, so the command may or may not be executed: check with lockstep bot list");
    }

    private HttpRequest.Builder request(String method, String path, byte[] body) {
        return HttpRequest.newBuilder(URI.create(url + path))
                .header("Authorization", "Bearer " + key)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
    }

    private byte[] send(HttpRequest.Builder request, Duration timeout) throws IOException {
        final HttpCall.Response response = exchange(request.build(), timeout);
        if (response.status() >= 300) {
            final JsonNode problem = json(response.body());
            throw new ProblemException(
                    response.status(),
                    problem.path("detail").asText() + ". "
                            + problem.path("remedy").asText());
        }
        return response.body();
    }

    private HttpCall.Response exchange(HttpRequest request, Duration timeout) throws IOException {
        try {
            return HttpCall.send(route, request, timeout, Integer.MAX_VALUE);
        } catch (IOException | TimeoutException e) {
            throw new IOException(
                    "no response from the edge at " + url + " (" + (e instanceof TimeoutException ? "timeout" : e)
                            + "): check that it runs, and its URL and certificate",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the edge");
        }
    }

    private JsonNode json(byte[] body) throws IOException {
        try {
            final JsonNode tree = Json.MAPPER.readTree(body);
            if (tree.isObject()) {
                return tree;
            }
        } catch (JsonProcessingException _) {
            // reported below
        }
        throw new IOException(url + " did not respond with JSON: check that it is the edge's URL");
    }
}
