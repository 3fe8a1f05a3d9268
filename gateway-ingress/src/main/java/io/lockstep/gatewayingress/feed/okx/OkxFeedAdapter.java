package io.lockstep.gatewayingress.feed.okx;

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

/** Market data of OKX spot, swaps and futures. */
public final class OkxFeedAdapter implements FeedAdapter {
    private static final Pattern OWN_HOST = Pattern.compile("(.+\\.)?okx\\.com");
    private static final Pattern TESTNET = Pattern.compile("testnet|demo|pap\\.okx");

    @Override
    public LiveSettings.Hosts hosts(Venue venue, Config live) {
        final LiveSettings.Hosts hosts = LiveSettings.Hosts.of(live, "okx.rest", "okx.streams");
        final boolean isDemo =
                live.getBoolean("okx.demo") || origin(hosts.streams().getHost()) == MarketOrigin.TESTNET;
        return isDemo ? new LiveSettings.Hosts(hosts.rest(), hosts.streams(), Dialect.DEMO_HEADERS) : hosts;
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
        return SubscribedFeed.open(new OkxFeed(SubscribedFeed.RulesPages.of(plan, place)), plan, settings, place);
    }

    @Override
    public FeedProtocol<?> protocol(List<FeedInstrument> instruments, FeedSettings settings, MarketData out) {
        return new OkxProtocol(instruments, settings, out, _ -> {});
    }

    @Override
    public RecordingFormat recordingFormat() {
        return new OkxRecordingFormat();
    }
}
