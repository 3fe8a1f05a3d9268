package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.MarketOrigin;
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
        final String source = config.source();
        if (!LiveFeeds.isLive(source)) {
            return SyntheticSource.is(source) ? MarketOrigin.SYNTHETIC : MarketOrigin.RECORDING;
        }
        final boolean isRelay = config.relaysExchange() && !source.startsWith("http");
        final LiveSettings live = LiveFeeds.settings(source, config.live());
        return keys.stream()
                .map(InstrumentKey::venue)
                .filter(venue -> LiveFeeds.has(source, venue))
                .flatMap(venue -> Stream.of(
                                live.hosts(venue).streams(), live.hosts(venue).rest())
                        .map(address -> of(FeedAdapter.of(venue), address, isRelay)))
                .min(Comparator.naturalOrder())
                .orElse(MarketOrigin.UNKNOWN);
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
