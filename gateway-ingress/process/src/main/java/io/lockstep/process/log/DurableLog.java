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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until a majority of the members has fsynced a log position, after which no power failure can lose it. A process that reaches
 * only a minority of a working cluster waits for that minority, and one that reaches no member does not wait. Thread-safe.
 */
public final class DurableLog implements AutoCloseable {
    /** A member's committed and fsynced position, as text. */
    public static final String ROUTE = "/durable-position";

    private static final Logger LOG = LoggerFactory.getLogger(DurableLog.class);
    private static final Duration SILENCE = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(25);
    private static final int NOT_FOUND = 404;

    private final List<URI> pages;
    private final Duration timeout;
    private final HttpClient http = HttpClients.withoutTls();

    /** The request to each member that is under way. Callers share it, so that requests to a silent member do not pile up. */
    private final Map<URI, CompletableFuture<Long>> requests = new ConcurrentHashMap<>();

    /** Members that were silent while the log grew, until they respond. */
    private final Set<URI> unreachable = ConcurrentHashMap.newKeySet();

    /** Whether the last wait timed out without any response. */
    private volatile boolean wasUnanswered;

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

    /**
     * Remembers no position between calls, because a restored log reuses positions. After a failure the caller must read the log again,
     * so the next call shows that the cluster runs, even if no status port responds.
     */
    public void await(long position) throws IOException, InterruptedException {
        final Map<URI, Long> reported = new ConcurrentHashMap<>();
        final CountDownLatch done = new CountDownLatch(1);
        final long startNs = System.nanoTime();
        final boolean isRetry = wasUnanswered;
        long highest = 0;
        while (System.nanoTime() - startNs < timeout.toNanos()) {
            for (final URI page : pages) {
                final var _ = requests.compute(page, (_, last) -> last == null || last.isDone() ? request(page) : last)
                        .thenAccept(durable -> {
                            wasUnanswered = false;
                            unreachable.remove(page);
                            reported.put(page, durable);
                            if (reported.values().stream()
                                            .filter(each -> each >= position)
                                            .count()
                                    >= quorum()) {
                                done.countDown();
                            }
                        });
            }
            if (unreachable.size() == pages.size() || done.await(POLL.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
            final long before = highest;
            highest = reported.values().stream().reduce(0L, Math::max);
            final boolean isCommitting = (before > 0 && highest > before) || highest == Long.MAX_VALUE;
            if ((isCommitting || (isRetry && reported.isEmpty())) && System.nanoTime() - startNs > SILENCE.toNanos()) {
                excludeAllBut(reported.keySet());
            }
        }
        wasUnanswered = reported.isEmpty();
        throw new IOException("no majority of the members has fsynced log position " + position + " within "
                + timeout.toSeconds() + " s: check their disks, and that this process reaches "
                + pages.stream()
                        .filter(page -> reported.getOrDefault(page, 0L) < position)
                        .toList());
    }

    private int quorum() {
        return Math.clamp(pages.size() - unreachable.size(), 1, pages.size() / 2 + 1);
    }

    private void excludeAllBut(Set<URI> responding) {
        for (final URI page : pages) {
            if (!responding.contains(page) && unreachable.add(page)) {
                LOG.warn(
                        "{} does not respond, so entries are published without waiting for that member's fsync: check its http-host and the firewall",
                        page);
            }
        }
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
