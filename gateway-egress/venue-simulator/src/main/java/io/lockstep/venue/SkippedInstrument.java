package io.lockstep.venue;

import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.IgnoredMarketData;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.wake.Bell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** An instrument that a paper market is set to have, but cannot take from its live source. */
public record SkippedInstrument(String symbol, String venue, String reason) {
    /** Requests the market's trading rules, and opens no stream. */
    public static List<SkippedInstrument> request(VenueConfig market) throws IOException {
        try (FeedFactory.Opened feed = LiveFeeds.open(new LiveFeeds.Plan(
                market.source(),
                market.live(),
                market.symbols(),
                FeedSettings.STANDARD,
                _ -> new IgnoredMarketData(),
                LiveListener.NONE,
                new Bell()))) {
            return of(market, feed);
        }
    }

    static List<SkippedInstrument> of(VenueConfig market, FeedFactory.Opened feed) {
        final List<SkippedInstrument> skipped = new ArrayList<>();
        feed.leftOut(market.symbols(), "not listed by source " + market.source())
                .forEach((key, reason) -> skipped.add(
                        new SkippedInstrument(key.symbol(), key.venue().name(), reason)));
        for (final FeedInstrument each : feed.instruments()) {
            KnownInstruments.problem(each)
                    .ifPresent(problem -> skipped.add(
                            new SkippedInstrument(each.symbol(), each.venue().name(), Refusals.PREFIX + problem)));
        }
        return List.copyOf(skipped);
    }
}
