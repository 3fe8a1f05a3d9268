package io.lockstep.bots.calc;

import io.lockstep.python.calc.CalculationRequest;
import io.lockstep.python.calc.Outcome;
import io.lockstep.python.calc.WorkerPool;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the outcomes of requests for {@code /metrics} and {@code /status}, and logs each kind of failure at most every ten seconds. */
final class CalcMonitor extends Collector {
    /** @param results counts by outcome */
    record Status(boolean connected, int workers, long workerRestarts, Map<String, Long> results) {}

    private static final Logger LOG = LoggerFactory.getLogger(CalcMonitor.class);
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final String LATE = "late";
    private static final String EXPIRED = "expired";

    private final WorkerPool pool;
    private final Map<String, Long> results = new TreeMap<>(Map.of(LATE, 0L, EXPIRED, 0L));
    private final Map<String, Long> loggedNs = new HashMap<>();

    CalcMonitor(WorkerPool pool) {
        this.pool = pool;
        Stream.of(Outcome.Kind.values()).forEach(kind -> results.put(label(kind), 0L));
    }

    private static String label(Outcome.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    void onOutcome(CalculationRequest request, Outcome outcome, boolean isLate) {
        if (isLate && outcome.kind() == Outcome.Kind.OK) {
            count(
                    LATE,
                    request,
                    "the result came after the deadline: raise the request's timeout, or speed up the function");
        } else {
            count(label(outcome.kind()), request, outcome.problem());
        }
    }

    void onExpired(CalculationRequest request) {
        count(EXPIRED, request, "no worker was free before the deadline");
    }

    private synchronized void count(String label, CalculationRequest request, String problem) {
        final long count = results.merge(label, 1L, Long::sum);
        final long nowNs = System.nanoTime();
        if (!problem.isEmpty() && nowNs - loggedNs.getOrDefault(label, nowNs - LOG_INTERVAL_NS) >= LOG_INTERVAL_NS) {
            loggedNs.put(label, nowNs);
            LOG.warn(
                    "calculation {} {} ({} so far): {}",
                    (request.name() + " " + request.symbol()).strip(),
                    label,
                    count,
                    problem);
        }
    }

    synchronized Status status(boolean isConnected) {
        return new Status(isConnected, pool.running(), pool.restarts(), new TreeMap<>(results));
    }

    @Override
    public synchronized List<MetricFamilySamples> collect() {
        final CounterMetricFamily outcomes =
                new CounterMetricFamily("lockstep_calc_results_total", "Requests by outcome.", List.of("status"));
        results.forEach((label, count) -> outcomes.addMetric(List.of(label), count.doubleValue()));
        return List.of(
                outcomes,
                new GaugeMetricFamily("lockstep_calc_workers", "Workers that have loaded the file.", pool.running()),
                new CounterMetricFamily("lockstep_calc_worker_restarts_total", "Workers that were replaced.", (double)
                        pool.restarts()));
    }
}
