package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Determines what a feed is connected to. A server counts as the exchange only by its host name, or by an explicit setting. */
final class FeedOrigin {
    private static final Pattern EXCHANGE =
            Pattern.compile("(.+\\.)?(binance\\.(com|vision|us)|binancefuture\\.com|okx\\.com)");
    private static final Pattern TESTNET = Pattern.compile("testnet|demo|binancefuture|pap\\.okx");

    private FeedOrigin() {}

    /** If the cell's markets have different origins, the result is one that is not the exchange. */
    static MarketOrigin of(FeedConfig config, List<InstrumentKey> keys) {
        final String source = config.source();
        if (!LiveFeeds.isLive(source)) {
            return source.equals(FeedFactory.SYNTHETIC) ? MarketOrigin.SYNTHETIC : MarketOrigin.RECORDING;
        }
        final boolean isRelay = config.relaysExchange() && !source.startsWith("http");
        final LiveSettings live = LiveFeeds.settings(source, config.live());
        return keys.stream()
                .map(InstrumentKey::venue)
                .filter(venue -> LiveFeeds.has(source, venue))
                .map(venue -> hosts(live, venue))
                .flatMap(hosts -> Stream.of(hosts.streams(), hosts.rest()))
                .map(address -> of(address, isRelay))
                .min(Comparator.naturalOrder())
                .orElse(MarketOrigin.UNKNOWN);
    }

    private static LiveSettings.Hosts hosts(LiveSettings live, Venue venue) {
        return switch (venue) {
            case BINANCE_SPOT -> live.binanceSpot();
            case BINANCE_USDM -> live.binanceUsdm();
            default -> live.okx();
        };
    }

    private static MarketOrigin of(URI address, boolean isRelay) {
        final String host = String.valueOf(address.getHost()).toLowerCase(Locale.ROOT);
        if (EXCHANGE.matcher(host).matches()) {
            return TESTNET.matcher(host).find() ? MarketOrigin.TESTNET : MarketOrigin.EXCHANGE;
        }
        return isRelay ? MarketOrigin.EXCHANGE : MarketOrigin.PAPER_VENUE;
    }
}
