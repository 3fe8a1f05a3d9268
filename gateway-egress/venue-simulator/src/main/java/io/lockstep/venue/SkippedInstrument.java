package io.lockstep.venue;

import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.IgnoredMarketData;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.wake.Bell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** An instrument that a paper market is set to have, but cannot take from its live source. */
public record SkippedInstrument(String symbol, String venue, String reason) {
    /**
     * Requests a source's trading rules, and opens no stream.
     *
     * @param isPaper whether the paper venue's own limits apply too
     */
    public static List<SkippedInstrument> request(
            String source, LiveSettings live, List<InstrumentKey> keys, boolean isPaper) throws IOException {
        try (FeedFactory.Opened feed = LiveFeeds.open(new LiveFeeds.Plan(
                source,
                live,
                keys,
                FeedSettings.STANDARD,
                _ -> new IgnoredMarketData(),
                LiveListener.NONE,
                new Bell()))) {
            return of(source, keys, feed, isPaper);
        }
    }

    static List<SkippedInstrument> of(
            String source, List<InstrumentKey> keys, FeedFactory.Opened feed, boolean isPaper) {
        final List<SkippedInstrument> skipped = new ArrayList<>();
        feed.leftOut(keys, "not listed by source " + source)
                .forEach((key, reason) -> skipped.add(
                        new SkippedInstrument(key.symbol(), key.venue().name(), reason)));
        for (final FeedInstrument each : feed.instruments()) {
            KnownInstruments.problem(each)
                    .filter(_ -> isPaper)
                    .ifPresent(problem -> skipped.add(
                            new SkippedInstrument(each.symbol(), each.venue().name(), Refusals.PREFIX + problem)));
        }
        return List.copyOf(skipped);
    }
}
