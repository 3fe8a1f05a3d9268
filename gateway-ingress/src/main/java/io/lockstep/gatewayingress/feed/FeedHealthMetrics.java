package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.protocol.BookStatus;
import io.lockstep.gatewayingress.feed.protocol.FeedCounters;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Connectivity, data age and book states of a feed. The feed's thread samples them; any thread may collect them. */
final class FeedHealthMetrics extends Collector {
    private static final double NS_PER_SECOND = 1e9;

    /** @param lastDataNs when {@code usedFrames} last grew, or when the feed started */
    private record VenueSample(Venue venue, boolean isConnected, long usedFrames, long lastDataNs) {}

    private final List<FeedProtocol<?>> protocols;
    private final LongSupplier clock;
    private volatile List<VenueSample> venues;
    private volatile List<BookStatus> books = List.of();

    FeedHealthMetrics(List<FeedProtocol<?>> protocols, LongSupplier clock) {
        this.protocols = protocols;
        this.clock = clock;
        venues = traded().map(this::first).toList();
    }

    private Stream<Venue> traded() {
        return FeedMetrics.venues(protocols).stream()
                .filter(venue -> groupsAt(venue).findAny().isPresent());
    }

    private Stream<FeedProtocol<?>> groupsAt(Venue venue) {
        return protocols.stream()
                .filter(protocol -> !protocol.instrumentsOf(venue).isEmpty());
    }

    private VenueSample first(Venue venue) {
        return new VenueSample(venue, false, 0, clock.getAsLong());
    }

    /** @param awaited markets without trading rules so far, which count as down */
    void sample(Set<Venue> awaited) {
        final List<VenueSample> before = venues;
        venues = Stream.concat(traded(), awaited.stream())
                .distinct()
                .map(venue -> next(before.stream()
                        .filter(sample -> sample.venue() == venue)
                        .findFirst()
                        .orElseGet(() -> first(venue))))
                .toList();
        books = FeedMetrics.books(protocols);
    }

    private VenueSample next(VenueSample before) {
        final long used = FeedMetrics.sum(protocols, before.venue(), FeedCounters::used);
        return new VenueSample(
                before.venue(),
                groupsAt(before.venue()).anyMatch(protocol -> protocol.isConnected(before.venue())),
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
