package io.lockstep.connect.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.Release;
import io.lockstep.events.EventJson;
import io.lockstep.process.net.HttpCall;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.Trust;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Sends HTTP requests, each with a time limit. It follows no redirect, which could pass a secret to another host. */
public final class HttpSender {
    public static final ObjectMapper JSON = EventJson.newMapper();

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 65_536;

    private final Trust trust;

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

    public static HttpRequest.Builder postForm(String url, Map<String, String> fields) {
        final String form = fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
        return HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
    }

    public static HttpRequest.Builder postJson(String url, byte[] body) {
        return HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    }

    /**
     * Returns the first 64 KiB of the response's body.
     *
     * @throws DeliveryException if the status is not 2xx
     */
    public byte[] send(HttpRequest.Builder builder) throws IOException, InterruptedException {
        final HttpRequest request =
                builder.header("User-Agent", "Lockstep/" + Release.VERSION).build();
        final String server = request.uri().getAuthority();
        final HttpCall.Response response;
        try {
            response = HttpCall.send(
                    Route.ofEnvironment(trust, Route.usesTls(request.uri())), request, TIMEOUT, MAX_RESPONSE_BYTES);
        } catch (TimeoutException e) {
            throw new IOException(server + " did not respond within " + TIMEOUT.toSeconds() + " s", e);
        } catch (ConnectException | UnknownHostException e) {
            throw new IOException("cannot connect to " + server + ": check the URL and the network", e);
        } catch (IOException e) {
            throw new IOException("the request to " + server + " failed: " + e.getMessage(), e);
        }
        if (response.status() / 100 != 2) {
            final String text = response.text();
            throw new DeliveryException(
                    server + " responded with HTTP " + response.status() + (text.isBlank() ? "" : ": " + text),
                    response.status(),
                    retryAfter(response.retryAfter(), text));
        }
        return response.body();
    }

    /** Connects as {@link #send} does, including the proxy and the TLS handshake, but sends no request. */
    public void connect(String url) throws IOException {
        final URI uri = URI.create(url);
        final HttpURLConnection connection =
                Route.ofEnvironment(trust, Route.usesTls(uri)).open(uri);
        connection.setConnectTimeout((int) TIMEOUT.toMillis());
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        try {
            connection.connect();
        } catch (IOException e) {
            throw new IOException("cannot connect to " + uri.getAuthority() + ": " + e.getMessage(), e);
        } finally {
            connection.disconnect();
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
}
