package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.OrderHistory;
import io.lockstep.gatewayegress.outbox.SentAttempts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evidence that the log has lost its end: orders in the send journal, or at the venue, that the engine has not issued. It travels in the
 * lease request, so the engine halts before the gateway can send anything.
 */
final class LostOrders implements OrderHistory {
    private static final Logger LOG = LoggerFactory.getLogger(LostOrders.class);
    private static final long NO_BOUND = Long.MAX_VALUE;

    private final SentAttempts journal;
    private final ReportWriter reports;
    private long highestIssuedId = NO_BOUND;
    private long nextEpoch;
    private long nextBound;
    private long unissuedId;
    private long reportedId;

    /** Whether the log had no order when the lease began, and none was sent since. */
    private boolean hasNoOrders;

    LostOrders(SentAttempts journal, ReportWriter reports) {
        this.journal = journal;
        this.reports = reports;
    }

    @Override
    public void describe(LeaseRequestEncoder request) {
        final AttemptId last = journal.last();
        request.journalSinceNs(journal.knowsSinceNs())
                .highestSentOrderId(journal.highestOrderId())
                .lastSentOrderId(last == null ? 0 : last.orderId())
                .lastSentAttempt(last == null ? 0 : last.attempt())
                .unissuedOrderId(unissuedId);
    }

    @Override
    public void onOrderIds(long epoch, long highestOrderId) {
        nextEpoch = epoch;
        nextBound = highestOrderId;
    }

    /** The request for this lease has reported what was found. */
    void onLease(long epoch) {
        reportedId = Math.max(reportedId, unissuedId);
        unissuedId = 0;
        highestIssuedId = nextEpoch == epoch ? nextBound : NO_BOUND;
        hasNoOrders = highestIssuedId == 0;
    }

    void onSend() {
        hasNoOrders = false;
    }

    /** Resumes the check if the account cannot have an order of this log. Returns false otherwise. */
    boolean resumeChecking() {
        highestIssuedId = hasNoOrders ? 0 : highestIssuedId;
        return hasNoOrders;
    }

    /** From now on the venue may have higher ids, which this gateway or a successor has sent. */
    void stopChecking() {
        highestIssuedId = NO_BOUND;
    }

    /** Checks an order that the venue has under this cell's names. */
    void check(AttemptId id) {
        if (id.orderId() > Math.max(highestIssuedId, reportedId) && !isUnreported()) {
            unissuedId = id.orderId();
            // The engine may just have issued the id again, so reports wait for the next lease, which reads everything
            // again.
            reports.onLeaseLost();
            LOG.warn(
                    "the venue has order {}, but the log has none above {}: the log has lost its end, or another cell uses this cell number. See ops/docs/operations/backup.md",
                    id,
                    highestIssuedId);
        }
    }

    @Override
    public boolean isUnreported() {
        return unissuedId != 0;
    }

    @Override
    public void discardFindings() {
        unissuedId = 0;
    }
}
