package io.lockstep.venue;

import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.Speed;
import io.lockstep.gatewayingress.feed.SyntheticSource;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.server.MarketStreams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Plays a market at its pace, from the moment that somebody listens: to the venue's own books, and, the same bytes, to
 * whoever listens.
 */
final class MarketPlayer implements Player {
    private static final int FRAMES_PER_ROUND = 64;
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Listeners that are behind are looked after so often. */
    private static final long CATCH_UP_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private final FrameSource source;
    private final FeedProtocol<?> books;
    private final MarketStreams streams;
    private final Speed speed;
    private boolean started;
    private boolean finished;
    private long startedNs;
    private long firstTimeNs;
    private long timerNs;
    private long frames;

    /** @param source not yet stepped; closed with this */
    MarketPlayer(FrameSource source, FeedProtocol<?> books, MarketStreams streams, Speed speed) {
        this.source = source;
        this.books = books;
        this.streams = streams;
        this.speed = speed;
    }

    @Override
    public int poll(long nowNs) {
        if (!started) {
            if (!streams.hadListener()) {
                return 0;
            }
            start(nowNs);
        }
        int played = 0;
        while (!finished && played < FRAMES_PER_ROUND && isDue(nowNs)) {
            play(nowNs);
            played++;
        }
        frames += played;
        if (nowNs - timerNs > TIMER_NS) {
            timerNs = nowNs;
            books.onTimer(nowNs);
        }
        return played;
    }

    /** It plays from now on, whether somebody listens or not. */
    void start(long nowNs) {
        started = true;
        startedNs = nowNs;
        timerNs = nowNs;
        for (final var venue : books.venues()) {
            books.onConnected(venue, nowNs);
        }
        finished = !next();
        firstTimeNs = finished ? 0 : source.timeNs();
    }

    private boolean isDue(long nowNs) {
        return speed.isMax() ? streams.isKeepingUp() : playedAtNs() <= nowNs - startedNs;
    }

    @Override
    public long restNs(long nowNs) {
        if (!started || finished) {
            return TIMER_NS;
        }
        return speed.isMax() ? CATCH_UP_NS : startedNs + playedAtNs() - nowNs;
    }

    /** When the next frame is due, from the start. */
    private long playedAtNs() {
        return speed.durationNs(source.timeNs() - firstTimeNs);
    }

    private void play(long nowNs) {
        final Market market = Market.of(source.venue());
        if (source.kind() == FrameKind.STREAM && market != null) {
            streams.send(market, source.bytes(), source.length());
        }
        books.onFrame(source.kind(), source.venue(), source.symbol(), source.bytes(), source.length(), nowNs);
        finished = !next();
    }

    private boolean next() {
        try {
            return source.next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<SyntheticSource.Frames> synthetic() {
        return source instanceof SyntheticSource.Frames market ? Optional.of(market) : Optional.empty();
    }

    @Override
    public long frames() {
        return frames;
    }

    @Override
    public boolean isFinished() {
        return finished;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
