package io.lockstep.gatewayingress.feed.okx;

import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.SnapshotRequests;
import io.lockstep.gatewayingress.feed.live.Resubscriptions;
import io.lockstep.gatewayingress.feed.live.StreamedBook;

/** A book with OKX's checksum. Messages are published under the venue's time, because OKX may reset its sequence numbers. */
final class BookSync extends StreamedBook {
    private final BookChecksum checksum = new BookChecksum();
    private StreamEvent current = new StreamEvent();

    /** Whether no quantity since the snapshot was rounded to lots. */
    private boolean isExact;

    private long goodChecksums;
    private long wrongChecksums;

    BookSync(FeedInstrument instrument, MarketData out, SnapshotRequests requests, Resubscriptions budget) {
        super(instrument, out, requests, budget);
    }

    boolean onSnapshot(StreamEvent event, long nowNs) {
        current = event;
        return onSnapshot(event.depth, event.seqId, nowNs);
    }

    boolean onUpdate(StreamEvent event, long nowNs) {
        current = event;
        return onUpdate(event.depth, event.previousSeqId, event.seqId, nowNs);
    }

    @Override
    protected boolean isIntact(boolean isSnapshot) {
        isExact = (isSnapshot || isExact) && !current.isCut;
        if (current.checksum == 0 || !isExact) {
            return true;
        }
        if (current.checksum != checksum.of(bids, asks, instrument)) {
            wrongChecksums++;
            return false;
        }
        goodChecksums++;
        return true;
    }

    long goodChecksums() {
        return goodChecksums;
    }

    long wrongChecksums() {
        return wrongChecksums;
    }
}
