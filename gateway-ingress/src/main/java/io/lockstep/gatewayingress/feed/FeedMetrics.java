package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.protocol.BookStatus;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedCounters;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.process.AeronMetrics;
import io.lockstep.process.log.LogWriter;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.status.CountersReader;

/** A feed's metrics and status. Its counts are written by the feed's thread and may be a moment old when read. */
final class FeedMetrics extends Collector {
    private final List<FeedProtocol<?>> protocols;
    private final MarketDataWriter market;
    private final LogWriter writer;

    private FeedMetrics(List<FeedProtocol<?>> protocols, MarketDataWriter market, LogWriter writer) {
        this.protocols = protocols;
        this.market = market;
        this.writer = writer;
    }

    /** @param counters of the process's media driver */
    static CollectorRegistry registry(
            List<FeedProtocol<?>> protocols, MarketDataWriter market, LogWriter writer, CountersReader counters) {
        final CollectorRegistry registry = new CollectorRegistry();
        registry.register(new AeronMetrics(counters));
        registry.register(new FeedMetrics(protocols, market, writer));
        return registry;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        final CounterMetricFamily frames =
                new CounterMetricFamily("lockstep_feed_frames", "Frames received", List.of("venue"));
        final CounterMetricFamily dropped = new CounterMetricFamily(
                "lockstep_feed_frames_dropped", "Frames dropped, by reason", List.of("venue", "reason"));
        for (Venue venue : venues(protocols)) {
            frames.addMetric(List.of(venue.name()), (double) sum(protocols, venue, FeedCounters::frames));
            for (DropReason reason : DropReason.values()) {
                final long count = sum(protocols, venue, counters -> counters.dropped(reason));
                if (count > 0) {
                    dropped.addMetric(List.of(venue.name(), reason.name()), (double) count);
                }
            }
        }
        final CounterMetricFamily unknown = new CounterMetricFamily(
                "lockstep_feed_unknown_fields",
                "Undocumented fields received; the rest of the message is used",
                List.of("message", "field"));
        final Map<List<String>, Long> fields = new LinkedHashMap<>();
        protocols.forEach(protocol -> protocol.unknownFields()
                .forEach((message, field, count) -> fields.merge(List.of(message, field), count, Long::sum)));
        fields.forEach((labels, count) -> unknown.addMetric(labels, count.doubleValue()));
        return List.of(
                frames,
                dropped,
                unknown,
                new CounterMetricFamily(
                        "lockstep_feed_conflated", "Updates merged into newer ones", (double) market.conflated()),
                new CounterMetricFamily(
                        "lockstep_feed_resends", "Retransmissions of inputs to the cluster", (double) writer.resends()),
                new CounterMetricFamily(
                        "lockstep_feed_rejections", "Inputs that the engine rejected", (double) writer.rejections()),
                new GaugeMetricFamily(
                        "lockstep_feed_acknowledged", "Sequence number of the last applied input", (double)
                                writer.acknowledged()));
    }

    static List<Venue> venues(List<FeedProtocol<?>> protocols) {
        return protocols.stream()
                .flatMap(protocol -> protocol.venues().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Adds up a counter over the groups of the venue's exchange. */
    static long sum(List<FeedProtocol<?>> protocols, Venue venue, ToLongFunction<FeedCounters> counter) {
        return protocols.stream()
                .filter(protocol -> protocol.venues().contains(venue))
                .map(protocol -> protocol.counters(venue))
                .mapToLong(counter)
                .sum();
    }

    static List<BookStatus> books(List<FeedProtocol<?>> protocols) {
        return protocols.stream()
                .flatMap(protocol -> protocol.status().stream())
                .toList();
    }
}
