package io.lockstep.history.download;

import io.lockstep.history.cache.TimeRange;
import io.lockstep.process.net.AddressBans;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;

/**
 * GET requests that survive transient failures. Connection errors and 5xx are retried with a backoff. After 429 and 418 no request is
 * sent until the venue allows it, and the ban is shared with the feeds on this machine.
 */
public final class Http {
    private static final int ATTEMPTS = 6;
    private static final long FIRST_BACKOFF_MS = 500;
    private static final long MAX_BAN_WAIT_MS = TimeUnit.MINUTES.toMillis(5);
    private static final int MAX_BODY_BYTES = 32 << 20;
    private static final int MAX_EXCERPT = 200;
    private static final int BANNED = 418;
    private static final int DEFAULT_BAN_SECONDS = 120;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int BLOCKED_REGION = 451;
    private static final int RANGE_NOT_SATISFIABLE = 416;

    /** @param headers by lower-case name */
    public record Response(URI uri, int status, Map<String, String> headers, String body) {
        public boolean isOk() {
            return status == HttpURLConnection.HTTP_OK;
        }

        /** A header with a whole number; -1 if there is none. */
        public long number(String header) {
            final String value = headers.getOrDefault(header.toLowerCase(Locale.ROOT), "");
            return value.matches("\\d{1,15}") ? Long.parseLong(value) : -1;
        }

        /** Describes an unexpected response. */
        public String describe() {
            final String excerpt = body.substring(0, Math.min(body.length(), MAX_EXCERPT));
            return (uri + " returned HTTP " + status + " " + excerpt.replaceAll("[\\s\\p{Cntrl}]+", " ")).strip();
        }
    }

    /** A step that may wait or fail, such as acquiring a rate limit. */
    @FunctionalInterface
    public interface Permit {
        void acquire() throws IOException;
    }

    @FunctionalInterface
    private interface Exchange {
        Response run(HttpURLConnection connection) throws IOException;
    }

    private final Connector connector;
    private final AddressBans bans;
    private final Clock clock;
    private final DownloadListener listener;
    private final Map<String, String> requestHeaders;

    Http(HistorySettings settings, Clock clock, DownloadListener listener) {
        this.requestHeaders = Map.of();
        this.connector = new Connector(settings);
        this.bans = new AddressBans(Path.of(settings.config().getString("live.bans")));
        this.clock = clock;
        this.listener = listener;
    }

    private Http(Http other, Map<String, String> requestHeaders) {
        this.requestHeaders = requestHeaders;
        connector = other.connector;
        bans = other.bans;
        clock = other.clock;
        listener = other.listener;
    }

    /** A copy that sends these headers with every request. */
    public Http withHeaders(Map<String, String> headers) {
        return new Http(this, headers);
    }

    public DownloadListener listener() {
        return listener;
    }

    public Clock clock() {
        return clock;
    }

    /** Percent-encodes a path segment or a query value. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /**
     * @param permit is acquired before each attempt
     * @return a response that is neither a server error, nor a rate limit, nor a refusal of this network
     */
    public Response get(String url, Permit permit) throws IOException {
        final URI uri = URI.create(url);
        return request(uri, permit, connection -> read(uri, connection));
    }

    /**
     * Downloads a file, or the rest of it if a part exists.
     *
     * @return false if the server has no such file
     */
    public boolean download(String url, Path file) throws IOException {
        final URI uri = URI.create(url);
        final Response response = request(uri, () -> {}, connection -> transfer(uri, connection, file));
        if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
            return false;
        }
        // 416 means that the part is already complete, or too long; the caller's checksum decides.
        if (!response.isOk() && response.status() != RANGE_NOT_SATISFIABLE) {
            throw new IOException(response.describe());
        }
        return true;
    }

    private Response transfer(URI uri, HttpURLConnection connection, Path file) throws IOException {
        final long present = Files.exists(file) ? Files.size(file) : 0;
        if (present > 0) {
            connection.setRequestProperty("Range", "bytes=" + present + "-");
        }
        final boolean isRest = connection.getResponseCode() == HttpURLConnection.HTTP_PARTIAL;
        if (!isRest && connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            return read(uri, connection);
        }
        long done = isRest ? present : 0;
        final long total = done + connection.getContentLengthLong();
        try (InputStream in = connection.getInputStream();
                OutputStream out =
                        isRest ? Files.newOutputStream(file, StandardOpenOption.APPEND) : Files.newOutputStream(file)) {
            final byte[] buffer = new byte[1 << 16];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                out.write(buffer, 0, length);
                done += length;
                listener.onStep(String.format(
                        Locale.ROOT,
                        "%s, %.1f of %.1f MB",
                        file.getFileName(),
                        done / 1e6,
                        Math.max(done, total) / 1e6));
            }
        }
        if (done < total) {
            throw new IOException("the connection closed after " + done + " of " + total + " bytes");
        }
        return new Response(uri, HttpURLConnection.HTTP_OK, Map.of(), "");
    }

    private static Response read(URI uri, HttpURLConnection connection) throws IOException {
        final int status = connection.getResponseCode();
        final Map<String, String> headers = new TreeMap<>();
        connection.getHeaderFields().forEach((name, values) -> {
            if (name != null) {
                headers.put(name.toLowerCase(Locale.ROOT), values.getFirst());
            }
        });
        try (InputStream in = status < HttpURLConnection.HTTP_BAD_REQUEST
                ? connection.getInputStream()
                : connection.getErrorStream()) {
            final byte[] body = in == null ? new byte[0] : in.readNBytes(MAX_BODY_BYTES);
            if (in != null && body.length < connection.getContentLengthLong()) {
                throw new IOException("the response is incomplete, or longer than " + MAX_BODY_BYTES + " bytes");
            }
            return new Response(uri, status, headers, new String(body, StandardCharsets.UTF_8));
        }
    }

    private Response request(URI uri, Permit permit, Exchange exchange) throws IOException {
        String failure = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (attempt > 0) {
                listener.onStep("retrying: " + failure);
                clock.pause(FIRST_BACKOFF_MS << (attempt - 1));
            }
            awaitBan(uri);
            permit.acquire();
            final HttpURLConnection connection = connector.open(uri);
            requestHeaders.forEach(connection::setRequestProperty);
            // A redirect could take an API key to another host.
            connection.setInstanceFollowRedirects(requestHeaders.isEmpty());
            final Response response;
            try {
                response = exchange.run(connection);
            } catch (java.nio.file.FileSystemException e) {
                throw e;
            } catch (UnknownHostException | SSLHandshakeException e) {
                throw new UnavailableException("cannot connect to " + uri.getHost() + " (" + e
                        + "): check the network, and the settings live.proxy and live.certificates");
            } catch (IOException e) {
                connection.disconnect();
                failure = uri + ": " + e.getMessage();
                continue;
            }
            if (isFinal(response)) {
                return response;
            }
            failure = response.describe();
        }
        throw new UnavailableException(failure + " (" + ATTEMPTS + " attempts)");
    }

    private boolean isFinal(Response response) throws IOException {
        final int status = response.status();
        if (status == HttpURLConnection.HTTP_FORBIDDEN || status == BLOCKED_REGION) {
            throw new UnavailableException(
                    response.uri().getHost() + " refuses this region or network (HTTP " + status
                            + "): use a machine in a supported region, or another venue. Regional sites and market data hosts: ops/config/network.conf");
        }
        if (status == TOO_MANY_REQUESTS || status == BANNED) {
            final long seconds = response.number("Retry-After");
            if (seconds > 0 || status == BANNED) {
                bans.ban(response.uri(), clock.nowMs(), seconds > 0 ? seconds : DEFAULT_BAN_SECONDS);
            }
            return false;
        }
        return status < HttpURLConnection.HTTP_INTERNAL_ERROR;
    }

    private void awaitBan(URI uri) throws IOException {
        final long untilMs = bans.untilMs(uri, clock.nowMs());
        final long waitMs = untilMs - clock.nowMs();
        if (waitMs > MAX_BAN_WAIT_MS) {
            throw new UnavailableException(uri.getHost() + " has banned this IP address until "
                    + TimeRange.text(untilMs) + " UTC for exceeding its rate limit: run the command again after that");
        }
        if (waitMs > 0) {
            listener.onStep("rate limit of " + uri.getHost() + ": waiting " + Math.ceilDiv(waitMs, 1_000) + " s");
            clock.pause(waitMs);
        }
    }
}
