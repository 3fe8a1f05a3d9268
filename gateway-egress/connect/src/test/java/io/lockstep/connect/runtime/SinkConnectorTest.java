package io.lockstep.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.connect.SampleEvents;
import io.lockstep.connect.SampleLog;
import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.services.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SinkConnectorTest {
    private final SampleEvents sample = new SampleEvents();
    private final SampleLog log = new SampleLog();
    private final List<Event> stored = new ArrayList<>();
    private EventSource source = log;
    private StoredCursor cursor = StoredCursor.of("", Cursor.START);

    /** A server that runs a step before and after each commit. */
    private ConnectorThread start(Callable<?> aroundCommit) {
        final EventSink sink = new EventSink() {
            @Override
            public StreamStart acquire() {
                return cursor.resumeOr(StreamStart.BEGINNING);
            }

            @Override
            public Transaction prepare(EventPoller.Batch batch) {
                return () -> {
                    aroundCommit.call();
                    stored.addAll(batch.events());
                    cursor = StoredCursor.of(batch);
                    aroundCommit.call();
                };
            }

            @Override
            public void close() {}
        };
        return new ConnectorThread(new SinkConnector("test", null, EventKind.withoutMarketData(), source, () -> sink));
    }

    private void appendTrades(int count) {
        log.append(IntStream.range(0, count)
                .mapToObj(id -> sample.trade(id, "1", "0"))
                .flatMap(List::stream)
                .toList());
    }

    @Test
    void shouldStoreEachEventOnceWhetherOrNotAFailedCommitTookEffect() throws Exception {
        appendTrades(10_000);
        final AtomicInteger steps = new AtomicInteger();
        try (ConnectorThread connector = start(() -> {
            if (Set.of(2, 5, 9).contains(steps.incrementAndGet())) {
                throw new IOException("connection reset");
            }
            return 0;
        })) {
            log.append(sample.position("1"));
            log.awaitCopy(connector);
            assertThat(connector.status().failures()).isEqualTo(3);
        }
        assertThat(stored).isEqualTo(log.events());
    }

    @Test
    void shouldCommitTheBatchesBeforeAStreamFailure() throws Exception {
        appendTrades(SinkConnector.MAX_BATCH);
        final CompletableFuture<Integer> buffered = new CompletableFuture<>();
        source = (_, _) -> new EventStream() {
            @Override
            public void run(EventListener listener) {
                if (!buffered.isDone()) {
                    log.events().forEach(listener::onEvent);
                    buffered.complete(0);
                }
                throw EventStreamException.differentCell("a", "b");
            }

            @Override
            public void close() {}
        };
        try (ConnectorThread connector = start(buffered::get)) {
            Await.until("the failure", () -> connector.status().failures() > 0);
            assertThat(connector.status().error()).doesNotContain("Exception");
        }
        assertThat(stored).isEqualTo(log.events());
    }

    /** A stream whose first run does this instead of delivering events. */
    private EventSource failingOnce(Runnable run, Duration idleTime) {
        final AtomicBoolean isFirst = new AtomicBoolean(true);
        return (start, readerName) -> !isFirst.getAndSet(false)
                ? log.open(start, readerName)
                : new EventStream() {
                    @Override
                    public void run(EventListener listener) {
                        run.run();
                    }

                    @Override
                    public Duration idleTime() {
                        return idleTime;
                    }

                    @Override
                    public void close() {}
                };
    }

    private void assertRecovers(EventSource failing) throws Exception {
        appendTrades(1);
        source = failing;
        try (ConnectorThread connector = start(() -> 0)) {
            log.awaitCopy(connector);
            assertThat(connector.status().failures()).isEqualTo(1);
        }
        assertThat(stored).isEqualTo(log.events());
    }

    @Test
    void shouldReopenAStreamWhoseListenerThrew() throws Exception {
        assertRecovers(failingOnce(
                () -> {
                    throw new IllegalStateException("in a listener");
                },
                Duration.ZERO));
    }

    @Test
    void shouldReopenAStreamAfterAnError() throws Exception {
        assertRecovers(failingOnce(
                () -> {
                    throw new StackOverflowError();
                },
                Duration.ZERO));
    }

    @Test
    void shouldReopenAStreamThatEnded() throws Exception {
        assertRecovers(failingOnce(() -> {}, Duration.ZERO));
    }

    @Test
    void shouldReopenAStreamThatReceivesNothing() throws Exception {
        final CompletableFuture<Integer> testEnd = new CompletableFuture<>();
        try {
            assertRecovers(failingOnce(testEnd::join, Duration.ofSeconds(31)));
        } finally {
            testEnd.complete(0);
        }
    }

    /** Without back pressure, the stream's thread would not block before the end of the log. */
    @Test
    void shouldStopReadingWhileTheServerHangs() throws Exception {
        appendTrades(3 * SinkConnector.MAX_BATCH);
        final CompletableFuture<Integer> response = new CompletableFuture<>();
        try (ConnectorThread connector = start(response::get)) {
            Await.until("the blocked write", () -> response.getNumberOfDependents() > 0);
            Await.until("the blocked stream", () -> log.isBlocked() && log.delivered() >= 2 * SinkConnector.MAX_BATCH);
            assertThat(log.delivered()).isLessThanOrEqualTo(4 * SinkConnector.MAX_BATCH);
            response.complete(0);
            log.awaitCopy(connector);
        }
        assertThat(stored).isEqualTo(log.events());
    }
}
