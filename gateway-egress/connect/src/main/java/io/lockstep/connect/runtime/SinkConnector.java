package io.lockstep.connect.runtime;

import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies events from the log to a sink, exactly once. Each run starts from the cursor on the server, so it does not matter whether the
 * last commit of a failed run took effect.
 *
 * @param readerName see {@link EventSource#open}
 * @param sinks connects to the server
 */
public record SinkConnector(
        String name, @Nullable String readerName, Set<EventKind> kinds, EventSource source, Callable<EventSink> sinks)
        implements Connector {
    private static final Logger LOG = LoggerFactory.getLogger(SinkConnector.class);

    /** The most events in one transaction. */
    public static final int MAX_BATCH = 5_000;

    /** The log is not read further while this many events wait for the server. */
    private static final int BUFFER_CAPACITY = 2 * MAX_BATCH;

    private static final Duration HEARTBEAT = Duration.ofSeconds(1);
    private static final Duration STANDBY_POLL = Duration.ofMillis(250);

    /** Bounds the rate of transactions, which are far more expensive than records. */
    private static final Duration MIN_COMMIT_INTERVAL = Duration.ofMillis(30);

    private record Encoded(EventPoller.Batch batch, EventSink.Transaction transaction) {}

    @Override
    public void run(ConnectorState state) throws Exception {
        try (EventSink sink = sinks.call()) {
            while (state.isRunning()) {
                final StreamStart start = sink.acquire();
                if (start != null) {
                    state.onElected();
                    copy(start, sink, state);
                    return;
                }
                state.onStandby();
                state.pause(STANDBY_POLL);
            }
        }
    }

    /** During catch-up, the next batch is encoded while the server stores the current one. */
    private void copy(StreamStart start, EventSink sink, ConnectorState state) throws Exception {
        StreamStart stored = start;
        final EventStream stream = source.open(start, readerName);
        try (ExecutorService encoder = Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().name(name + "-encoder").daemon().factory());
                EventPoller poller = new EventPoller(stream, start, kinds, BUFFER_CAPACITY, sink::onStart)) {
            Future<Encoded> next = null;
            while (state.isRunning()) {
                final Encoded current = next == null ? encodeNext(poller, sink) : await(next);
                final EventPoller.Batch batch = current.batch();
                final long startNs = System.nanoTime();
                next = batch.events().size() == MAX_BATCH ? encoder.submit(() -> encodeNext(poller, sink)) : null;
                if (sink instanceof HistorySink && !batch.cursor().equals(stored.after())) {
                    source.awaitDurable(batch.cursor().position());
                }
                current.transaction().commit();
                stored = StoredCursor.of(batch).resumeOr(start);
                poller.acknowledge(batch.cursor());
                if (!batch.cursor().equals(start.after()) && batch.timeNs() > 0) {
                    state.onProgress(
                            batch.cursor().position(),
                            batch.timeNs(),
                            batch.events().size());
                }
                if (batch.isLast()) {
                    throw new IOException("the event stream ended at log position "
                            + batch.cursor().position());
                } else if (batch.events().isEmpty()) {
                    StreamWatchdog.requireProgress(stream);
                }
                if (next == null) {
                    state.pause(MIN_COMMIT_INTERVAL.minusNanos(System.nanoTime() - startNs));
                }
            }
        } catch (EventStreamException e) {
            if (!(EventStreamException.isLostHistory(e)
                    && sink instanceof HistorySink history
                    && reset(history, stored))) {
                sink.onUnusableCursor();
                throw e;
            }
        }
    }

    /** Returns whether the next run can continue in the restored log. */
    private boolean reset(HistorySink sink, StreamStart stored) throws Exception {
        final Fork fork = stored.timeNs() == 0
                ? null
                : source.findFork(stored, sink.lastFork()).orElse(null);
        if (fork != null) {
            sink.reset(stored, fork);
            LOG.warn(
                    "{}: the log was restored, so the events after position {} up to {} are marked as lost",
                    name,
                    fork.position(),
                    stored.after());
        }
        return fork != null;
    }

    private static Encoded encodeNext(EventPoller poller, EventSink sink) throws IOException, InterruptedException {
        final EventPoller.Batch batch = poller.poll(MAX_BATCH, HEARTBEAT);
        return new Encoded(batch, sink.prepare(batch));
    }

    private static Encoded await(Future<Encoded> next) throws Exception {
        try {
            return next.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
