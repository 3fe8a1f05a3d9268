package io.lockstep.gatewayingress.feed.binance;

import com.typesafe.config.Config;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.gatewayingress.feed.file.RecordingFormat;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Market data of Binance spot and USD-M. */
public final class BinanceFeedAdapter implements FeedAdapter {
    private static final Pattern OWN_HOST = Pattern.compile("(.+\\.)?(binance\\.(com|vision|us)|binancefuture\\.com)");
    private static final Pattern TESTNET = Pattern.compile("testnet|demo|binancefuture");

    @Override
    public LiveSettings.Hosts hosts(Venue venue, Config live) {
        final String prefix = "binance." + Symbols.market(venue);
        return LiveSettings.Hosts.of(live, prefix + "-rest", prefix + "-streams");
    }

    @Override
    public MarketOrigin origin(String host) {
        if (!OWN_HOST.matcher(host).matches()) {
            return MarketOrigin.UNKNOWN;
        }
        return TESTNET.matcher(host).find() ? MarketOrigin.TESTNET : MarketOrigin.EXCHANGE;
    }

    @Override
    public FeedFactory.Opened open(LiveFeeds.Plan plan, LiveSettings settings, LiveStream.Place place)
            throws IOException {
        final UnknownFields unknown = new UnknownFields();
        final BinanceRules rules = new BinanceRules(place, settings, plan.keys(), plan.listener());
        final List<FeedInstrument> instruments =
                rules.refusals().withStandIns(rules.load(unknown), plan.keys(), plan.listener());
        final List<FeedInstrument> scaled = plan.scaled(instruments);
        final BinanceFeed feed = new BinanceFeed(
                place, settings, rules, scaled, plan.settings(), plan.target().open(scaled), plan.listener(), unknown);
        return new FeedFactory.Opened(
                feed,
                instruments,
                feed.protocol(),
                place.group(),
                rules.refusals().reasons());
    }

    @Override
    public FeedProtocol<?> protocol(List<FeedInstrument> instruments, FeedSettings settings, MarketData out) {
        return new BinanceProtocol(instruments, settings, out, _ -> {});
    }

    @Override
    public RecordingFormat recordingFormat() {
        return new BinanceRecordingFormat();
    }
}
