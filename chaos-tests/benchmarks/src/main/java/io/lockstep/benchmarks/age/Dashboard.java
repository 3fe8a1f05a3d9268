package io.lockstep.benchmarks.age;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.process.net.HttpClients;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An operator's session at the edge. It stays valid when the edge restarts. */
final class Dashboard implements AutoCloseable {
    static final Pattern LINK = Pattern.compile("link for operator: (http://[^/]+)/#welcome=(\\S+)\\R");

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client = HttpClients.direct();
    private final URI address;
    private final String cookie;

    /** @param link a match of {@link #LINK} */
    Dashboard(MatchResult link) throws IOException {
        address = URI.create(link.group(1));
        final HttpResponse<String> response = send(post("/v1/session", "{\"link\":\"" + link.group(2) + "\"}"));
        cookie = response.headers()
                .firstValue("Set-Cookie")
                .orElseThrow(() -> new IOException("the edge rejected the sign-in: " + response.body()))
                .replaceFirst(";.*", "");
    }

    JsonNode get(String path) throws IOException {
        final HttpResponse<String> response =
                send(HttpRequest.newBuilder(address.resolve(path)).header("Cookie", cookie));
        if (response.statusCode() != 200) {
            throw new IOException("GET " + path + " has failed: " + response.body());
        }
        return JSON.readTree(response.body());
    }

    /** Null while the edge does not listen, or cannot respond yet. */
    @Nullable
    JsonNode tryGet(String path) {
        try {
            return get(path);
        } catch (IOException _) {
            return null;
        }
    }

    /** Whether the cell has accepted the command. */
    boolean tryCloseTrade(String shard, String owner) {
        try {
            final HttpRequest.Builder request = post(
                            "/v1/trade-closes", "{\"shard\":\"" + shard + "\",\"owner\":\"" + owner + "\"}")
                    .header("Cookie", cookie)
                    .header("Idempotency-Key", UUID.randomUUID().toString())
                    .header("Idempotency-Key-New", "true");
            return send(request).statusCode() / 100 == 2;
        } catch (IOException _) {
            return false;
        }
    }

    private HttpRequest.Builder post(String path, String body) {
        return HttpRequest.newBuilder(address.resolve(path)).POST(HttpRequest.BodyPublishers.ofString(body));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
        try {
            return client.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the edge");
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
