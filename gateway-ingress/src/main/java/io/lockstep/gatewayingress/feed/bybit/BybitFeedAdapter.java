package io.lockstep.gatewayingress.feed.bybit;

import com.typesafe.config.Config;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.file.RecordingFormat;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.live.SubscribedFeed;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Market data of Bybit spot and linear perpetuals. */
public final class BybitFeedAdapter implements FeedAdapter {
    private static final Pattern OWN_HOST =
            Pattern.compile("(.+\\.)?(bybit\\.(com|eu|tr|kz|nl|ae|id)|bybitgeorgia\\.ge|manepa\\.jp|bytick\\.com)");

    @Override
    public LiveSettings.Hosts hosts(Venue venue, Config live) {
        return LiveSettings.Hosts.of(live, "bybit.rest", "bybit.streams");
    }

    @Override
    public MarketOrigin origin(String host) {
        if (!OWN_HOST.matcher(host).matches()) {
            return MarketOrigin.UNKNOWN;
        }
        return host.contains("testnet") || host.contains("demo") ? MarketOrigin.TESTNET : MarketOrigin.EXCHANGE;
    }

    @Override
    public FeedFactory.Opened open(LiveFeeds.Plan plan, LiveSettings settings, LiveStream.Place place)
            throws IOException {
        return SubscribedFeed.open(new BybitFeed(SubscribedFeed.RulesPages.of(plan, place)), plan, settings, place);
    }

    @Override
    public FeedProtocol<?> protocol(List<FeedInstrument> instruments, FeedSettings settings, MarketData out) {
        return new BybitProtocol(instruments, settings, out, _ -> {});
    }

    @Override
    public RecordingFormat recordingFormat() {
        return new BybitRecordingFormat();
    }
}
