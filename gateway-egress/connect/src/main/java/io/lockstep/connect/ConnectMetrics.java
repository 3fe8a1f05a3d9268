package io.lockstep.connect;

import io.lockstep.connect.runtime.ConnectorStatus;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.Supplier;

/** The connectors' status as Prometheus metrics. */
final class ConnectMetrics extends Collector {
    private static final String PREFIX = "lockstep_connect_";
    private static final List<String> LABELS = List.of("connector");

    private final Supplier<List<ConnectorStatus>> connectors;

    ConnectMetrics(Supplier<List<ConnectorStatus>> connectors) {
        this.connectors = connectors;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        final var state = new GaugeMetricFamily(
                PREFIX + "state", "1 for the connector's current state.", List.of("connector", "state"));
        final var position = new GaugeMetricFamily(PREFIX + "position", "Log position of the last commit.", LABELS);
        final var lag = new GaugeMetricFamily(PREFIX + "lag_seconds", "Age of the last processed log entry.", LABELS);
        final var records = new CounterMetricFamily(PREFIX + "records_total", "Records delivered.", LABELS);
        final var failures = new CounterMetricFamily(PREFIX + "failures_total", "Restarts after an error.", LABELS);
        for (final ConnectorStatus connector : connectors.get()) {
            for (final ConnectorStatus.Phase phase : ConnectorStatus.Phase.values()) {
                state.addMetric(List.of(connector.name(), phase.name()), phase == connector.state() ? 1 : 0);
            }
            final List<String> name = List.of(connector.name());
            position.addMetric(name, (double) connector.position());
            lag.addMetric(name, connector.lagMillis() / 1e3);
            records.addMetric(name, (double) connector.records());
            failures.addMetric(name, (double) connector.failures());
        }
        return List.of(state, position, lag, records, failures);
    }
}
