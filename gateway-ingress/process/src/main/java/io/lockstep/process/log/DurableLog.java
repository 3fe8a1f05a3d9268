package io.lockstep.process.log;

import io.lockstep.process.net.HttpClients;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Waits until a majority of the members has fsynced a log position, after which no power failure can lose it. Thread-safe. */
public final class DurableLog implements AutoCloseable {
    /** A member's committed and fsynced position, as text. */
    public static final String ROUTE = "/durable-position";

    private static final Duration POLL = Duration.ofMillis(25);
    private static final int NOT_FOUND = 404;

    private final List<URI> pages;
    private final Duration timeout;
    private final HttpClient http = HttpClients.direct();

    /** The request to each member that is under way. Callers share it, so that requests to a silent member do not pile up. */
    private final Map<URI, CompletableFuture<Long>> requests = new ConcurrentHashMap<>();

    public DurableLog(ClusterAddress cluster, Duration timeout) {
        this(
                IntStream.range(0, cluster.members().size())
                        .mapToObj(id -> URI.create("http://" + cluster.status(id) + ROUTE))
                        .toList(),
                timeout);
    }

    DurableLog(List<URI> pages, Duration timeout) {
        this.pages = pages;
        this.timeout = timeout;
    }

    /** Remembers nothing between calls, because a restored log reuses positions. */
    public void await(long position) throws IOException, InterruptedException {
        final Set<URI> waiting = ConcurrentHashMap.newKeySet();
        waiting.addAll(pages);
        final CountDownLatch majority = new CountDownLatch(pages.size() / 2 + 1);
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (System.nanoTime() - deadlineNs < 0) {
            for (final URI page : waiting) {
                final var _ = requests.compute(page, (_, last) -> last == null || last.isDone() ? request(page) : last)
                        .thenAccept(durable -> {
                            if (durable >= position && waiting.remove(page)) {
                                majority.countDown();
                            }
                        });
            }
            if (majority.await(POLL.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        }
        throw new IOException("no majority of the members has fsynced log position " + position + " within "
                + timeout.toSeconds() + " s: check their disks, and that this process reaches " + waiting);
    }

    /** A member of an older build has no such page, and must not stop the readers during an upgrade. */
    private CompletableFuture<Long> request(URI page) {
        return http.sendAsync(
                        HttpRequest.newBuilder(page).timeout(timeout).build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> response.statusCode() == NOT_FOUND
                        ? Long.MAX_VALUE
                        : Long.parseLong(response.body().strip()));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
