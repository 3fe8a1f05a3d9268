package io.lockstep.process.status;

import io.lockstep.process.HostPort;
import io.lockstep.process.net.HttpClients;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Sends requests to the status ports of Lockstep's processes. Thread-safe. */
public final class StatusClient implements AutoCloseable {
    private final HttpClient http;
    private final Duration timeout;

    /** @param timeout of each request, up to the end of the response's body */
    public StatusClient(Duration timeout) {
        this(timeout, HttpClients.withoutTls());
    }

    /** @param http is closed with this client */
    public StatusClient(Duration timeout, HttpClient http) {
        this.http = http;
        this.timeout = timeout;
    }

    /** Empty unless the process responds with status 200 and a JSON object of this type. */
    public <T extends Record> Optional<T> status(HostPort address, Class<T> type) {
        return page(address, "/status").flatMap(json -> StatusJson.read(json, type));
    }

    /** Empty unless the process responds with status 200. */
    public Optional<String> page(HostPort address, String path) {
        return tryGet(address, path)
                .filter(response -> response.statusCode() == HttpURLConnection.HTTP_OK)
                .map(HttpResponse::body);
    }

    /** The pages of those that respond. Unreachable processes cost one timeout together. */
    public List<String> pages(List<HostPort> addresses, String path) {
        return concurrently(addresses, address -> page(address, path)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Applies a blocking query to all targets at once, and returns the results in their order. */
    public static <A, T> List<T> concurrently(List<A> targets, Function<A, T> query) {
        final List<CompletableFuture<T>> results = targets.stream()
                .map(target -> CompletableFuture.supplyAsync(() -> query.apply(target), Thread::startVirtualThread))
                .toList();
        return results.stream().map(CompletableFuture::join).toList();
    }

    /** Empty if the process does not respond. */
    public Optional<HttpResponse<String>> tryGet(HostPort address, String path) {
        try {
            return Optional.of(send("GET", URI.create("http://" + address + path)));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    public HttpResponse<String> send(String method, URI uri) throws IOException {
        return send(
                HttpRequest.newBuilder(uri)
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body) throws IOException {
        final CompletableFuture<HttpResponse<T>> response = http.sendAsync(request, body);
        try {
            return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException e) {
            response.cancel(true);
            throw new IOException("no response within " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            response.cancel(true);
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
