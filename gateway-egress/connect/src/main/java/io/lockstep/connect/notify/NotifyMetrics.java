package io.lockstep.connect.notify;

import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.Supplier;

/** The destinations' figures as Prometheus metrics. A standby has none. */
final class NotifyMetrics extends Collector {
    private static final String PREFIX = "lockstep_notify_";
    private static final List<String> LABELS = List.of("channel");

    private final Supplier<List<ChannelStatus>> channels;

    NotifyMetrics(Supplier<List<ChannelStatus>> channels) {
        this.channels = channels;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        final var sent = new CounterMetricFamily(PREFIX + "sent_total", "Messages that the service accepted.", LABELS);
        final var failures = new CounterMetricFamily(PREFIX + "failures_total", "Failed attempts to send.", LABELS);
        final var dropped =
                new CounterMetricFamily(PREFIX + "dropped_total", "Notifications that expired or overflowed.", LABELS);
        final var pending = new GaugeMetricFamily(PREFIX + "pending", "Notifications that wait to be sent.", LABELS);
        final var failing = new GaugeMetricFamily(PREFIX + "failing", "1 while a delivery is being retried.", LABELS);
        for (final ChannelStatus channel : channels.get()) {
            final List<String> id = List.of(channel.id());
            sent.addMetric(id, (double) channel.sent());
            failures.addMetric(id, (double) channel.failures());
            dropped.addMetric(id, (double) channel.dropped());
            pending.addMetric(id, channel.pending());
            failing.addMetric(id, channel.error().isEmpty() ? 0 : 1);
        }
        return List.of(sent, failures, dropped, pending, failing);
    }
}
