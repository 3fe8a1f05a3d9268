package io.lockstep.gatewayingress.feed;

import com.typesafe.config.Config;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.file.RecordingFormat;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The market data half of a venue adapter: feed, trading rules and recording format. It is separate from the order half so that a
 * feed runs without gateway code. {@link Exchange#load} finds the implementation; implementations have no state.
 */
public interface FeedAdapter {
    static FeedAdapter of(Exchange exchange) {
        return exchange.load(FeedAdapter.class);
    }

    static FeedAdapter of(Venue venue) {
        return of(VenueRegistry.exchange(venue));
    }

    /** The decoder for recorded or synthetic frames of instruments of one exchange. */
    static FeedProtocol<?> playback(List<FeedInstrument> instruments, FeedSettings settings, MarketData out) {
        final FeedAdapter adapter = instruments.isEmpty()
                ? of(VenueRegistry.DEFAULT)
                : of(instruments.getFirst().venue());
        return adapter.protocol(instruments, settings, out);
    }

    /**
     * The public endpoints of one of the exchange's markets.
     *
     * @param live the settings of {@code live.conf}
     */
    LiveSettings.Hosts hosts(Venue venue, Config live);

    /**
     * Classifies a server. A live account takes new risk only on prices from {@code EXCHANGE}.
     *
     * @param host in lower case
     * @return {@code EXCHANGE}, {@code TESTNET}, or {@code UNKNOWN} if the host is not the exchange's
     */
    MarketOrigin origin(String host);

    /**
     * Loads the trading rules of the plan's instruments, and creates a feed that connects with its first poll. Instruments that the
     * exchange does not list are left out.
     */
    FeedFactory.Opened open(LiveFeeds.Plan plan, LiveSettings settings, LiveStream.Place place) throws IOException;

    /** A decoder that never requests a depth snapshot, because a recording contains its own. */
    FeedProtocol<?> protocol(List<FeedInstrument> instruments, FeedSettings settings, MarketData out);

    /** @return null if the exchange's market data cannot be read from files */
    default @Nullable RecordingFormat recordingFormat() {
        return null;
    }
}
