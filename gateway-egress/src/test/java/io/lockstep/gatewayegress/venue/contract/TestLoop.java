package io.lockstep.gatewayegress.venue.contract;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Drives a venue, feeds and sessions on the test's thread while the test waits for a condition. */
public final class TestLoop implements AutoCloseable {
    private final Duration timeout;
    private final List<IntSupplier> workers = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    public TestLoop() {
        this(Duration.ofSeconds(60));
    }

    TestLoop(Duration timeout) {
        this.timeout = timeout;
    }

    public void add(IntSupplier worker) {
        workers.add(worker);
    }

    void remove(IntSupplier worker) {
        workers.remove(worker);
    }

    public void await(Object what, BooleanSupplier condition) {
        final long untilNs = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > untilNs) {
                throw new AssertionError("timed out waiting for " + what);
            }
            if (workers.stream().mapToInt(IntSupplier::getAsInt).sum() == 0) {
                LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(500));
            }
        }
    }

    /** Runs a blocking call on another thread, so that the venue can respond meanwhile. */
    <T> T call(Callable<T> call) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        Thread.startVirtualThread(() -> {
            try {
                result.complete(call.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        await("a blocking call", result::isDone);
        return result.join();
    }

    public HttpResponse<String> get(URI uri, Map<String, String> headers) {
        final HttpRequest.Builder request = HttpRequest.newBuilder(uri);
        headers.forEach(request::header);
        return call(() -> http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
