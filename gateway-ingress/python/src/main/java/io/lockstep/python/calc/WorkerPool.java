package io.lockstep.python.calc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Runs requests on a number of workers, and replaces those that die or hang. May be used by any thread. */
public final class WorkerPool implements AutoCloseable {
    private static final int MAX_QUEUED = 10_000;
    private static final long IDLE_CHECK_MS = 200;
    private static final long FIRST_BACKOFF_MS = 100;
    private static final long MAX_BACKOFF_MS = 10_000;

    private record Job(CalculationRequest request, BooleanSupplier isObsolete, Consumer<Outcome> done) {}

    private final Path file;
    private final Duration hangTimeout;
    private final Consumer<String> warnings;
    private final BlockingQueue<Job> queue = new LinkedBlockingQueue<>(MAX_QUEUED);
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicLong restarts = new AtomicLong();
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Returns when the first worker has loaded the file.
     *
     * @param hangTimeout how long a function may run beyond its request's timeout
     * @param warnings receives the problems that belong to no request
     * @throws IOException with the line in the user's file, if that cannot be loaded
     */
    public WorkerPool(Path file, int size, Duration hangTimeout, Consumer<String> warnings) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("the worker's file " + file + " does not exist");
        }
        this.file = file;
        this.hangTimeout = hangTimeout;
        this.warnings = warnings;
        final Worker first = Worker.start(file);
        for (int i = 0; i < size; i++) {
            final Worker initial = i == 0 ? first : null;
            threads.add(Thread.ofPlatform().daemon().name("calc-worker-" + i).start(() -> supervise(initial)));
        }
    }

    /**
     * @param isObsolete if this is true when a worker becomes free, the request is dropped without an outcome
     * @param done is called on one of the pool's threads, or at once if the queue is full
     */
    public void submit(CalculationRequest request, BooleanSupplier isObsolete, Consumer<Outcome> done) {
        if (queue.remainingCapacity() == 0) {
            queue.removeIf(job -> job.isObsolete().getAsBoolean());
        }
        if (!queue.offer(new Job(request, isObsolete, done))) {
            done.accept(Outcome.failure(Outcome.Kind.FAILED, MAX_QUEUED + " requests are waiting: add workers"));
        }
    }

    private void supervise(@Nullable Worker initial) {
        Worker next = initial;
        long backoffMs = FIRST_BACKOFF_MS;
        try {
            while (true) {
                try (Worker worker = next == null ? Worker.start(file) : next) {
                    next = null;
                    backoffMs = serve(worker) ? FIRST_BACKOFF_MS : backoffMs;
                } catch (IOException e) {
                    if (!Thread.currentThread().isInterrupted()) {
                        warnings.accept("a worker did not start: " + e.getMessage());
                    }
                }
                if (closed.await(backoffMs, TimeUnit.MILLISECONDS)) {
                    return;
                }
                backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS);
                restarts.incrementAndGet();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the pool was closed
        }
    }

    /** Returns when the worker is lost, and whether it has produced a result. */
    private boolean serve(Worker worker) throws InterruptedException {
        boolean hasWorked = false;
        running.incrementAndGet();
        try {
            while (true) {
                final Job job = queue.poll(IDLE_CHECK_MS, TimeUnit.MILLISECONDS);
                if (!worker.isUsable()) {
                    warnings.accept("an idle worker died, and is restarted");
                    if (job != null) {
                        submit(job.request(), job.isObsolete(), job.done());
                    }
                    return hasWorked;
                } else if (job != null && !job.isObsolete().getAsBoolean()) {
                    final CalculationRequest request = job.request();
                    final Outcome outcome =
                            worker.call(request, request.deadlineNs() - request.timeNs() + hangTimeout.toNanos());
                    job.done().accept(outcome);
                    hasWorked |= outcome.kind() == Outcome.Kind.OK;
                    if (!worker.isUsable()) {
                        return hasWorked;
                    }
                }
            }
        } finally {
            running.decrementAndGet();
        }
    }

    /** The number of workers that have loaded the file. */
    public int running() {
        return running.get();
    }

    public long restarts() {
        return restarts.get();
    }

    @Override
    public void close() {
        closed.countDown();
        threads.forEach(Thread::interrupt);
        threads.forEach(thread -> CloseHelper.quietClose(() -> thread.join(Duration.ofSeconds(5))));
    }
}
