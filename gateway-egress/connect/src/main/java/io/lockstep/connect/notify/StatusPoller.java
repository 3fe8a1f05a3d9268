package io.lockstep.connect.notify;

import io.lockstep.process.HostPort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a JSON page from the status ports of several processes at once. */
final class StatusPoller<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusPoller.class);
    private static final long TIMEOUT_MS = 1_000;

    private final List<HttpRequest> requests;
    private final Class<T> type;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    StatusPoller(List<HostPort> addresses, String path, Class<T> type) {
        this.type = type;
        requests = addresses.stream()
                .map(address -> HttpRequest.newBuilder(URI.create("http://" + address + path))
                        .build())
                .toList();
    }

    /** The pages that arrive within a second. */
    List<T> poll() throws InterruptedException {
        final List<CompletableFuture<HttpResponse<byte[]>>> pending = requests.stream()
                .map(request -> http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray()))
                .toList();
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        final List<T> pages = new ArrayList<>();
        for (int i = 0; i < pending.size(); i++) {
            try {
                final HttpResponse<byte[]> response =
                        pending.get(i).get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
                final T page = response.statusCode() == 200 ? StateFile.JSON.readValue(response.body(), type) : null;
                if (page != null) {
                    pages.add(page);
                }
            } catch (IOException | ExecutionException | TimeoutException e) {
                LOG.debug("cannot read {}: {}", requests.get(i).uri(), e.toString());
                pending.get(i).cancel(true);
            }
        }
        return pages;
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
