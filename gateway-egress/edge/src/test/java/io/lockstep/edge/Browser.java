package io.lockstep.edge;

import io.lockstep.edge.model.Json;
import java.io.IOException;
import java.net.CookieManager;
import java.net.CookiePolicy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** An API client with cookies. It validates every response against openapi.json. */
final class Browser implements AutoCloseable {

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager(null, CookiePolicy.ACCEPT_ALL))
            .connectTimeout(Duration.ofSeconds(10))
            .build();
    private final URI address;

    /** Comes in with a link; nobody where it has none. */
    Browser(String link) throws IOException, InterruptedException {
        address = URI.create(link.substring(0, link.indexOf('/', 8) + 1));
        final int token = link.indexOf('=');
        if (token > 0) {
            send("POST", "/v1/session", "{\"link\": \"" + link.substring(token + 1) + "\"}");
        }
    }

    HttpResponse<String> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        return send(method, path, body.getBytes(StandardCharsets.UTF_8), headers);
    }

    HttpResponse<String> send(String method, String path, byte[] body, String... headers)
            throws IOException, InterruptedException {
        final HttpRequest.Builder request = HttpRequest.newBuilder(address.resolve(path))
                .timeout(Duration.ofSeconds(30))
                .method(
                        method,
                        body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        final HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        ApiSchemas.validate(response);
        return response;
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send("GET", path, "");
    }

    HttpClient client() {
        return client;
    }

    URI stream() {
        return URI.create("ws://" + address.getAuthority() + "/v1/stream");
    }

    /** The plain fields of an object. */
    static Map<String, String> fields(String json) throws IOException {
        final Map<String, String> fields = new HashMap<>();
        Json.MAPPER.readTree(json).forEachEntry((name, value) -> fields.put(name, value.asText()));
        return fields;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
