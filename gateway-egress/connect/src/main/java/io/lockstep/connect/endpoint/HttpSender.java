package io.lockstep.connect.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.Release;
import io.lockstep.events.EventJson;
import io.lockstep.process.net.HttpClients;
import io.lockstep.process.net.Trust;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests, each with a time limit. It follows no redirect, which could pass a secret to another host. */
public final class HttpSender {
    public static final ObjectMapper JSON = EventJson.newMapper();

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 4_096;

    private final Trust trust;
    private @Nullable HttpClient client;

    public HttpSender(Trust trust) {
        this.trust = trust;
    }

    /** @throws IllegalArgumentException with a rule that does not quote the text, which may be a secret */
    public static URI parseUrl(String text) {
        try {
            final URI url = new URI(text);
            if (text.matches("https?://.*") && url.getHost() != null && url.getUserInfo() == null) {
                return url;
            }
        } catch (URISyntaxException _) {
            // its message quotes the text
        }
        throw new IllegalArgumentException(
                "must be a URL that begins with https:// or http://, without user and password");
    }

    public static HttpRequest.Builder postJson(String url, byte[] body) {
        return HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    }

    /**
     * Returns the first 4 KiB of the response's body.
     *
     * @throws DeliveryException if the status is not 2xx
     */
    public byte[] send(HttpRequest.Builder builder) throws IOException, InterruptedException {
        final HttpRequest request =
                builder.header("User-Agent", "Lockstep/" + Release.VERSION).build();
        final String server = request.uri().getAuthority();
        final ByteArrayOutputStream body = new ByteArrayOutputStream();
        final CompletableFuture<HttpResponse<Void>> pending = client().sendAsync(
                        request,
                        HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes ->
                                body.write(bytes, 0, Math.min(bytes.length, MAX_RESPONSE_BYTES - body.size())))));
        try {
            final HttpResponse<Void> response = pending.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() / 100 != 2) {
                final String text = body.toString(UTF_8);
                throw new DeliveryException(
                        server + " responded with HTTP " + response.statusCode() + (text.isBlank() ? "" : ": " + text),
                        response.statusCode(),
                        retryAfter(response.headers().firstValue("Retry-After").orElse(""), text));
            }
            return body.toByteArray();
        } catch (TimeoutException e) {
            throw new IOException(server + " did not respond within " + TIMEOUT.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(
                    e.getCause() instanceof ConnectException
                            ? "cannot connect to " + server + ": check the URL and the network"
                            : "the request to " + server + " failed: " + e.getCause(),
                    e);
        } finally {
            pending.cancel(true);
        }
    }

    /** From the header, or from the body as Telegram sends it. A header with a date counts as none. */
    private static Duration retryAfter(String header, String body) {
        if (header.matches("[0-9]{1,9}")) {
            return Duration.ofSeconds(Long.parseLong(header));
        }
        try {
            return Duration.ofSeconds(Math.max(
                    0, JSON.readTree(body).at("/parameters/retry_after").asInt()));
        } catch (JsonProcessingException _) {
            return Duration.ZERO;
        }
    }

    private HttpClient client() {
        if (client == null) {
            client = HttpClients.trusting(trust);
        }
        return client;
    }
}
