package io.lockstep.edge.view;

import io.lockstep.edge.model.HopLatency;
import io.lockstep.statemachine.engine.order.RequestState;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The latency of the latest orders by hop. The observer's thread writes it, and any thread may read it. */
final class OrderLatency {
    private static final int MAX_UNANSWERED = 10_000;
    /** An older entry is being replayed, so its age is not a latency. */
    private static final long REPLAY_AGE_NS = TimeUnit.SECONDS.toNanos(10);

    private static final class Hop {
        private final String name;
        private final long[] samplesNs = new long[1_000];
        private long count;

        private Hop(String name) {
            this.name = name;
        }

        private void add(long fromNs, long toNs) {
            samplesNs[(int) (count++ % samplesNs.length)] = Math.max(0, toNs - fromNs);
        }

        private HopLatency percentiles() {
            if (count == 0) {
                return new HopLatency(name, 0, null, null, null);
            }
            final long[] micros = Arrays.stream(samplesNs)
                    .limit(count)
                    .map(ns -> ns / 1_000)
                    .sorted()
                    .toArray();
            final int n = micros.length;
            return new HopLatency(name, count, micros[n / 2], micros[n * 99 / 100], micros[n - 1]);
        }
    }

    private record AttemptId(long orderId, int number) {}

    private final Hop toLog = new Hop("market to log");
    private final Hop toVenue = new Hop("log to venue and back");
    private final Hop toEdge = new Hop("log to edge");
    private final Map<AttemptId, Long> unansweredSinceNs = new LinkedHashMap<>();

    /** The engine repeats an unanswered request to a new gateway; only the first one counts. */
    synchronized void onPlaced(long orderId, int attempt, long causeNs, long committedNs) {
        final boolean isNew = unansweredSinceNs.putIfAbsent(new AttemptId(orderId, attempt), committedNs) == null;
        if (isNew && causeNs != 0) {
            toLog.add(causeNs, committedNs);
        }
        if (unansweredSinceNs.size() > MAX_UNANSWERED) {
            unansweredSinceNs.remove(unansweredSinceNs.keySet().iterator().next());
        }
    }

    /** Only the venue's first response counts. */
    synchronized void onAttempt(long orderId, int attempt, RequestState place, long nowNs) {
        if (place == RequestState.DONE || place == RequestState.REFUSED) {
            final Long committedNs = unansweredSinceNs.remove(new AttemptId(orderId, attempt));
            if (committedNs != null) {
                toVenue.add(committedNs, nowNs);
            }
        }
    }

    /** The edge has read a log entry. */
    synchronized void onRead(long writtenNs, long nowNs) {
        if (nowNs - writtenNs < REPLAY_AGE_NS) {
            toEdge.add(writtenNs, nowNs);
        }
    }

    synchronized List<HopLatency> hops() {
        return List.of(toLog.percentiles(), toVenue.percentiles(), toEdge.percentiles());
    }
}
