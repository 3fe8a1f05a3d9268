package io.lockstep.gatewayegress.venue.contract;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedConfig;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.wake.Bell;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** An adapter's live feed, and the market data that it has reported. */
final class FeedRig implements MarketData, AutoCloseable {
    record Quote(long bidTicks, long bidLots, long askTicks, long askLots) {}

    /**
     * The venue and the feed run only while a test waits. A pause must not count as silence, after which the feed would report STALE and
     * then continue the same book.
     */
    private static final long SILENCE_NS = TimeUnit.DAYS.toNanos(1);

    final FeedFactory.Opened opened;

    /** The feed's states and the beginnings of depth messages, in order and without repetitions. */
    final List<String> events = new ArrayList<>();

    private final TestLoop loop;
    private final IntSupplier worker = this::poll;
    private @Nullable Quote quote;

    FeedRig(TestLoop loop, FeedAdapter adapter, String source, List<InstrumentKey> keys) {
        this(loop, adapter, source, keys, FeedConfig.load(null, List.of()).live());
    }

    FeedRig(TestLoop loop, FeedAdapter adapter, String source, List<InstrumentKey> keys, LiveSettings live) {
        this.loop = loop;
        final LiveFeeds.Plan plan = new LiveFeeds.Plan(
                source,
                live,
                keys,
                new FeedSettings(SILENCE_NS, TimeUnit.SECONDS.toNanos(1)),
                _ -> this,
                LiveListener.NONE,
                new Bell());
        opened = loop.call(() -> LiveFeeds.open(adapter, plan));
        loop.add(worker);
    }

    private int poll() {
        opened.protocol().onTimer(ProcessClock.epochNs());
        return opened.feed().poll(ProcessClock.epochNs(), true);
    }

    /** The latest quote; waits for the first. */
    Quote quote() {
        loop.await("a quote", () -> quote != null);
        return Objects.requireNonNull(quote);
    }

    void awaitSynced() {
        loop.await(
                "a synchronised book",
                () -> opened.protocol().status().getFirst().state() == FeedState.SYNCED);
    }

    private void add(String event) {
        if (events.isEmpty() || !events.getLast().equals(event)) {
            events.add(event);
        }
    }

    @Override
    public void bestQuote(long timeNs, int id, long sequence, long bid, long bidLots, long ask, long askLots) {
        quote = new Quote(bid, bidLots, ask, askLots);
    }

    @Override
    public void trade(long timeNs, int id, Side aggressor, long tradeId, long priceTicks, long quantityLots) {}

    @Override
    public void depthBegin(long timeNs, int id, long sequence, boolean isSnapshot) {
        add(isSnapshot ? "snapshot" : "update");
    }

    @Override
    public void depthLevel(Side side, long priceTicks, long quantityLots) {}

    @Override
    public void depthEnd() {}

    @Override
    public void mark(long timeNs, int id, long markTicks, long indexTicks, long ratePpb, long nextFundingNs) {}

    @Override
    public void feedState(int id, FeedState state) {
        add(state.name());
    }

    @Override
    public void close() {
        loop.remove(worker);
        opened.close();
    }
}
