package io.lockstep.gatewayingress.feed.live;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.SnapshotRequests;
import io.lockstep.gatewayingress.feed.protocol.BookSide;
import io.lockstep.gatewayingress.feed.protocol.BookStatus;
import io.lockstep.gatewayingress.feed.protocol.DepthChain;
import io.lockstep.gatewayingress.feed.protocol.DepthMessage;
import io.lockstep.gatewayingress.feed.protocol.Levels;
import io.lockstep.gatewayingress.feed.protocol.SnapshotWaits;
import io.lockstep.gatewayingress.feed.protocol.SyncPhase;

/**
 * Follows a book whose subscription starts with a snapshot, and whose updates form a chain. After a gap, or if the book is invalid, it
 * requests a new subscription and publishes nothing until the next snapshot.
 */
public class StreamedBook implements DepthChain {
    protected final FeedInstrument instrument;
    protected final BookSide bids = new BookSide(true);
    protected final BookSide asks = new BookSide(false);
    private final MarketData out;
    private final SnapshotRequests requests;
    private final Resubscriptions budget;
    private final SnapshotWaits waits = new SnapshotWaits();
    private boolean isSynced;
    private boolean needsSnapshot;
    private boolean isFirstTry = true;
    private long requested;
    private long link;
    private long published;
    private long gaps;
    private long snapshotsUnused;

    public StreamedBook(FeedInstrument instrument, MarketData out, SnapshotRequests requests, Resubscriptions budget) {
        this.instrument = instrument;
        this.out = out;
        this.requests = requests;
        this.budget = budget;
    }

    @Override
    public final void reset() {
        isSynced = false;
        withdrawRequest();
    }

    private void withdrawRequest() {
        needsSnapshot = false;
        isFirstTry = true;
        budget.withdraw(instrument.instrumentId());
    }

    @Override
    public final void onTimer(long nowNs) {
        if (needsSnapshot && waits.ask(nowNs) && budget.allow(instrument.instrumentId(), isFirstTry, nowNs)) {
            isFirstTry = false;
            requested++;
            requests.requestSnapshot(instrument.instrumentId());
        }
    }

    /**
     * @param newLink the message's number in the chain; it is published under {@code depth.lastId}
     * @return false if another connection has already delivered a later state
     */
    public final boolean onSnapshot(DepthMessage depth, long newLink, long nowNs) {
        snapshotsUnused += isSynced ? 1 : 0;
        if (isSynced && newLink < link) {
            return false;
        }
        bids.clear();
        asks.clear();
        if (apply(depth, newLink, true, nowNs)) {
            isSynced = true;
            withdrawRequest();
            waits.onBook();
        }
        return true;
    }

    /** @return false for a duplicate */
    public final boolean onUpdate(DepthMessage depth, long previousLink, long newLink, long nowNs) {
        if (!isSynced) {
            lose(nowNs);
        } else if (previousLink == link) {
            apply(depth, newLink, false, nowNs);
        } else if (previousLink < newLink && newLink <= link) {
            return false;
        } else {
            gaps++;
            lose(nowNs);
        }
        return true;
    }

    /** A further check of the book after each message, such as a checksum. */
    protected boolean isIntact(boolean isSnapshot) {
        return true;
    }

    private void lose(long nowNs) {
        isSynced = false;
        needsSnapshot = true;
        onTimer(nowNs);
    }

    /** Applies and publishes a message, unless it leaves an invalid book. Before a market opens, its book may be crossed. */
    private boolean apply(DepthMessage depth, long newLink, boolean isSnapshot, long nowNs) {
        link = newLink;
        apply(depth.bids, bids);
        apply(depth.asks, asks);
        final boolean isCrossed = bids.size() > 0 && asks.size() > 0 && bids.priceTicks(0) >= asks.priceTicks(0);
        if (isCrossed || !isIntact(isSnapshot)) {
            gaps++;
            lose(nowNs);
            return false;
        }
        published = isSnapshot ? depth.lastId : Math.max(published, depth.lastId);
        depth.lastId = published;
        depth.tell(out, nowNs, instrument.instrumentId(), isSnapshot);
        return true;
    }

    private static void apply(Levels levels, BookSide side) {
        for (int i = 0; i < levels.size(); i++) {
            side.set(levels.priceTicks(i), levels.quantityLots(i));
        }
    }

    @Override
    public final boolean isSynced() {
        return isSynced;
    }

    @Override
    public final BookStatus status(FeedInstrument of, FeedState state) {
        final SyncPhase phase = isSynced ? SyncPhase.SYNCED : SyncPhase.AWAITING_UPDATES;
        return new BookStatus(of, state, phase, published, 0, gaps, 0, requested, 0, snapshotsUnused);
    }
}
