package io.lockstep.venue;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedConfig;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedCounters;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.wake.Bell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feed's sockets against the venue's: books of both markets, and marks at an address of their own. */
@Tag("slow")
final class LiveFeedTest {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);

    /** Remembers which instruments said what. */
    private static final class Heard implements MarketData {
        final TreeSet<Integer> quoted = new TreeSet<>();
        final TreeSet<Integer> synced = new TreeSet<>();
        final TreeSet<Integer> marked = new TreeSet<>();

        @Override
        public void bestQuote(
                long timeNs, int id, long sequence, long bidTicks, long bidLots, long askTicks, long askLots) {
            quoted.add(id);
        }

        @Override
        public void trade(long timeNs, int id, Side aggressor, long tradeId, long priceTicks, long quantityLots) {}

        @Override
        public void depthBegin(long timeNs, int id, long venueSequence, boolean isSnapshot) {}

        @Override
        public void depthLevel(Side side, long priceTicks, long quantityLots) {}

        @Override
        public void depthEnd() {}

        @Override
        public void mark(long timeNs, int id, long markTicks, long indexTicks, long ratePpb, long nextFundingNs) {
            marked.add(id);
        }

        @Override
        public void feedState(int id, FeedState state) {
            if (state == FeedState.SYNCED) {
                synced.add(id);
            }
        }
    }

    @TempDir
    private Path directory;

    private static FeedFactory.Opened open(VenueProcess venue, MarketData heard) {
        try {
            return LiveFeeds.open(new LiveFeeds.Plan(
                    "http://127.0.0.1:" + venue.port(),
                    FeedConfig.load(null, List.of()).live(),
                    FeedFactory.instruments("synthetic"),
                    FeedSettings.STANDARD,
                    _ -> heard,
                    LiveListener.NONE,
                    new Bell()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldHearBooksAndMarks() throws IOException {
        final Heard heard = new Heard();
        try (VenueProcess venue =
                new VenueProcess(VenueConfig.load(null, List.of("port=0", "http-port=0", "data-dir=" + directory)))) {
            final CompletableFuture<FeedFactory.Opened> opening =
                    CompletableFuture.supplyAsync(() -> open(venue, heard));
            final long untilNs = System.nanoTime() + PATIENCE_NS;
            while (!opening.isDone()) {
                assertThat(System.nanoTime()).as("until the rules were told").isLessThan(untilNs);
                venue.poll();
            }
            final FeedFactory.Opened opened = opening.join();
            try (opened) {
                while (heard.synced.size() < 4 || heard.marked.size() < 2) {
                    assertThat(System.nanoTime()).as("until all was heard").isLessThan(untilNs);
                    if (opened.feed().poll(ProcessClock.epochNs(), true) + venue.poll() == 0) {
                        LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(200));
                    }
                    opened.protocol().onTimer(ProcessClock.epochNs());
                }
            }
            assertThat(heard.quoted).containsExactly(0, 1, 2, 3);
            assertThat(heard.synced).containsExactly(0, 1, 2, 3);
            assertThat(heard.marked).containsExactly(2, 3);
            // the two sockets of USD-M open in any order, and a mark before the books is not wanted
            final FeedCounters usdm = opened.protocol().counters(Venue.BINANCE_USDM);
            final long expected = usdm.dropped(DropReason.NOT_CONNECTED) + usdm.dropped(DropReason.UNUSED_STREAM);
            assertThat(usdm.dropped()).isEqualTo(expected);
        }
    }
}
