package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.protocol.BookStatus;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.LongSupplier;

/** Connectivity, data age and book states of a feed. The feed's thread samples them; any thread may collect them. */
final class FeedHealthMetrics extends Collector {
    private static final double NS_PER_SECOND = 1e9;

    /** @param lastDataNs when {@code usedFrames} last grew, or when the feed started */
    private record VenueSample(Venue venue, boolean isConnected, long usedFrames, long lastDataNs) {}

    private final FeedProtocol<?> protocol;
    private final LongSupplier clock;
    private volatile List<VenueSample> venues;
    private volatile List<BookStatus> books = List.of();

    FeedHealthMetrics(FeedProtocol<?> protocol, LongSupplier clock) {
        this.protocol = protocol;
        this.clock = clock;
        venues = protocol.venues().stream()
                .filter(venue -> !protocol.instrumentsOf(venue).isEmpty())
                .map(venue -> new VenueSample(venue, false, 0, clock.getAsLong()))
                .toList();
    }

    void sample() {
        final List<VenueSample> before = venues;
        venues = before.stream().map(this::next).toList();
        books = protocol.status();
    }

    private VenueSample next(VenueSample before) {
        final long used = protocol.counters(before.venue()).used();
        return new VenueSample(
                before.venue(),
                protocol.isConnected(before.venue()),
                used,
                used == before.usedFrames() ? before.lastDataNs() : clock.getAsLong());
    }

    @Override
    public List<MetricFamilySamples> collect() {
        final GaugeMetricFamily up = new GaugeMetricFamily(
                "lockstep_feed_venue_up", "1 while a connection to the venue is open", List.of("venue"));
        final GaugeMetricFamily age = new GaugeMetricFamily(
                "lockstep_feed_age_seconds", "Time since the last market data from the venue", List.of("venue"));
        for (VenueSample sample : venues) {
            up.addMetric(List.of(sample.venue().name()), sample.isConnected() ? 1 : 0);
            age.addMetric(List.of(sample.venue().name()), (clock.getAsLong() - sample.lastDataNs()) / NS_PER_SECOND);
        }
        final GaugeMetricFamily synced = new GaugeMetricFamily(
                "lockstep_feed_book_synced",
                "1 while the feed's book is synchronised with the venue's",
                List.of("venue", "symbol"));
        for (BookStatus book : books) {
            synced.addMetric(
                    List.of(book.instrument().venue().name(), book.instrument().symbol()),
                    book.state() == FeedState.SYNCED ? 1 : 0);
        }
        return List.of(up, age, synced);
    }
}
