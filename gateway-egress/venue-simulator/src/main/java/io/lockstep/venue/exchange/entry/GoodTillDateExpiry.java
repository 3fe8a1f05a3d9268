package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperMarket;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.TimeInForce;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.RequestPipeline;

/** Expires USD-M good-till-date orders. */
public final class GoodTillDateExpiry {
    private static final long SOONEST_MS = 600_000;
    private static final long LATEST_MS = 253_402_300_799_000L;
    private static final long NS_PER_MS = 1_000_000;

    /** No venue runs for longer without a restart. */
    private static final long LONGEST_WAIT_MS = 100L * 365 * 24 * 3_600_000;

    private final VenueTime time;
    private final RequestPipeline path;
    private final PaperMarket market;
    private final OrderRecorder recorder;

    public GoodTillDateExpiry(VenueTime time, RequestPipeline path, PaperMarket market, OrderRecorder recorder) {
        this.time = time;
        this.path = path;
        this.market = market;
        this.recorder = recorder;
    }

    /** The order has come to the book. */
    public void add(PaperOrder order) {
        if (order.terms().timeInForce() == TimeInForce.GTD) {
            final long waitMs = Long.parseLong(order.text("goodTillDate", "0")) - time.epochMs();
            path.later(Math.clamp(waitMs, 0, LONGEST_WAIT_MS) * NS_PER_MS, () -> expire(order));
        }
    }

    private void expire(PaperOrder order) {
        if (order.status().isOpen()) {
            market.book(order.listing()).remove(order);
            recorder.expire(order, TimeInForce.GTD.name());
            recorder.commit();
        }
    }

    /** A date is named where it is needed, and there only. */
    static void check(OrderTerms terms, Parameters parameters, long nowMs) throws Refusal {
        final long dateMs = parameters.findNumber("goodTillDate", 0);
        if (terms.timeInForce() != TimeInForce.GTD) {
            if (dateMs > 0) {
                throw new Refusal(VenueError.notRequired("goodTillDate"));
            }
            return;
        }
        parameters.require("goodTillDate");
        if (dateMs <= nowMs + SOONEST_MS || dateMs >= LATEST_MS) {
            throw new Refusal(VenueError.USDM_GOOD_TILL_DATE);
        }
    }
}
