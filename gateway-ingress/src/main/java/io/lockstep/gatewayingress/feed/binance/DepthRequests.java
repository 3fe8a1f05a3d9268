package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.live.SnapshotQueue;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.VenueBodies;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks for the depth snapshots of one market, within its limits: as deep as it goes, or less deep where others would have to
 * wait for that. A failure needs no word: the protocol asks again.
 */
final class DepthRequests {
    private static final Logger LOG = LoggerFactory.getLogger(DepthRequests.class);

    private enum Depth {
        SPOT_ALL("/api/v3/depth?limit=5000&symbol=", 250),
        SPOT_THOUSAND("/api/v3/depth?limit=1000&symbol=", 50),
        USDM("/fapi/v1/depth?limit=1000&symbol=", 20);

        private final String path;
        private final int weight;

        Depth(String path, int weight) {
            this.path = path;
            this.weight = weight;
        }
    }

    /** Takes a body, on the mailbox's thread. */
    @FunctionalInterface
    interface Taker {
        void take(String symbol, byte[] body, long receiveTimeNs);
    }

    private final VenueBodies venues;
    private final URI rest;
    private final Mailbox mailbox;
    private final Taker taker;
    private final Map<Integer, String> symbols = new HashMap<>();
    private final boolean isSpot;
    private final SnapshotQueue queue;

    /**
     * @param instruments all of one market
     * @param weightPerMinute what the market allows an address
     * @param heard how much was heard of an instrument: the most traded one has the next snapshot
     */
    DepthRequests(
            VenueBodies venues,
            URI rest,
            Mailbox mailbox,
            List<FeedInstrument> instruments,
            int weightPerMinute,
            IntToLongFunction heard,
            Taker taker) {
        this.venues = venues;
        this.rest = rest;
        this.mailbox = mailbox;
        this.taker = taker;
        instruments.forEach(instrument -> symbols.put(instrument.instrumentId(), instrument.symbol()));
        final Venue venue = instruments.isEmpty()
                ? Venue.BINANCE_SPOT
                : instruments.getFirst().venue();
        isSpot = venue == Venue.BINANCE_SPOT;
        queue = new SnapshotQueue(weightPerMinute, heard);
    }

    /** An instrument needs a snapshot; one of another market is passed over. */
    void add(int instrumentId) {
        if (symbols.containsKey(instrumentId)) {
            queue.add(instrumentId);
        }
    }

    private Depth depth(long nowNs) {
        if (!isSpot) {
            return Depth.USDM;
        }
        return queue.isPlenty(nowNs, Depth.SPOT_ALL.weight) ? Depth.SPOT_ALL : Depth.SPOT_THOUSAND;
    }

    int poll(long nowNs) {
        if (queue.isEmpty() || venues.bans().isBanned(rest, TimeUnit.NANOSECONDS.toMillis(nowNs))) {
            return 0;
        }
        final Depth depth = depth(nowNs);
        final int instrumentId = queue.next(nowNs, depth.weight);
        final String symbol = symbols.get(instrumentId);
        if (symbol == null) {
            return 0;
        }
        final String path = depth.path + URLEncoder.encode(symbol, StandardCharsets.UTF_8);
        venues.ask(
                rest,
                path,
                answer -> mailbox.put(() -> {
                    queue.onAnswer(instrumentId, answer.usedWeight());
                    if (answer.isGood()) {
                        taker.take(symbol, answer.body(), ProcessClock.epochNs());
                    } else {
                        LOG.warn(
                                "cannot load the depth snapshot of {}: {}",
                                symbol,
                                VenueBodies.explain(rest, answer.failure()));
                    }
                }));
        return 1;
    }
}
