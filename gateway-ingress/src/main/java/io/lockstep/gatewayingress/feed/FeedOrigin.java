package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Determines what a feed is connected to. A server counts as the exchange only by its host name, or by an explicit setting. */
final class FeedOrigin {
    private FeedOrigin() {}

    /** If the cell's markets have different origins, the result is one that is not the exchange. */
    static MarketOrigin of(FeedConfig config, List<InstrumentKey> keys) {
        return keys.stream()
                .map(InstrumentKey::venue)
                .distinct()
                .flatMap(venue -> config.sourceOf(VenueRegistry.exchange(venue)).stream()
                        .flatMap(source -> of(config, source, venue)))
                .min(Comparator.naturalOrder())
                .orElse(MarketOrigin.UNKNOWN);
    }

    private static Stream<MarketOrigin> of(FeedConfig config, String source, Venue venue) {
        if (!LiveFeeds.isLive(source)) {
            return Stream.of(SyntheticSource.is(source) ? MarketOrigin.SYNTHETIC : MarketOrigin.RECORDING);
        }
        final boolean isRelay = config.relaysExchange() && !source.startsWith("http");
        final LiveSettings.Hosts hosts =
                LiveFeeds.settings(source, config.live()).hosts(venue);
        return Stream.of(hosts.streams(), hosts.rest()).map(address -> of(FeedAdapter.of(venue), address, isRelay));
    }

    /** The engine rejects new risk on other prices, but they would still trigger a live account's stops. */
    static void requireExchange(FeedConfig config, List<InstrumentKey> keys) {
        final List<String> others = config.sourcesOf(keys.stream()
                .filter(key -> of(config, List.of(key)) != MarketOrigin.EXCHANGE)
                .toList());
        if (!others.isEmpty()) {
            throw new IllegalArgumentException("the account is LIVE, but source " + others.getFirst()
                    + " is not the exchange. Correct it, or for your own relay set relays-exchange = true");
        }
    }

    private static MarketOrigin of(FeedAdapter adapter, URI address, boolean isRelay) {
        final MarketOrigin origin =
                adapter.origin(String.valueOf(address.getHost()).toLowerCase(Locale.ROOT));
        if (origin != MarketOrigin.UNKNOWN) {
            return origin;
        }
        return isRelay ? MarketOrigin.EXCHANGE : MarketOrigin.PAPER_VENUE;
    }
}
