package io.lockstep.venue;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.process.ProcessClock;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.server.MarketStreams;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Hands on what an exchange sends, as it comes: the same bytes to whoever listens to the paper venue. */
final class LivePlayer implements Player, LiveListener {
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** What it plays, and for whom. */
    record Parts(FeedFactory.Opened opened, PaperVenue venue, MarketStreams streams) {}

    private final KnownInstruments known;
    private Parts parts;
    private long frames;
    private long timerNs;

    /** To be connected before the first poll. */
    @SuppressWarnings("NullAway.Init")
    LivePlayer(KnownInstruments known) {
        this.known = known;
    }

    void connect(Parts newParts) {
        parts = newParts;
    }

    @Override
    public void onFrame(FrameKind kind, Venue venue, String symbol, byte[] bytes, long receiveTimeNs) {
        final Market market = Market.of(venue);
        frames++;
        if (kind == FrameKind.STREAM && market != null) {
            parts.streams.send(market, bytes, bytes.length);
        }
    }

    @Override
    public void onRules(FeedInstrument instrument) {
        parts.venue.listings().all().stream()
                .filter(listing -> listing.instrumentId() == instrument.instrumentId())
                .forEach((Listing listing) -> listing.change(FrontEnd.listedRules(instrument)));
    }

    @Override
    public Optional<FeedInstrument> standIn(InstrumentKey key) {
        return known.standIn(key);
    }

    @Override
    public int poll(long nowNs) {
        final long epochNs = ProcessClock.epochNs();
        if (nowNs - timerNs > TIMER_NS) {
            timerNs = nowNs;
            parts.opened.protocol().onTimer(epochNs);
        }
        return parts.opened.feed().poll(epochNs, true);
    }

    @Override
    public long restNs(long nowNs) {
        return TIMER_NS; // each frame rings the bell
    }

    @Override
    public long frames() {
        return frames;
    }

    @Override
    public boolean isFinished() {
        return false;
    }

    @Override
    public void close() {
        parts.opened.close();
    }
}
