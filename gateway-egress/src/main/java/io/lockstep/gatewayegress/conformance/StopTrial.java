package io.lockstep.gatewayegress.conformance;

import static io.lockstep.gatewayegress.conformance.CheckEnded.violatedUnless;

import io.lockstep.gatewayegress.conformance.TestOrders.Kind;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueOrder.Status;
import java.util.List;
import java.util.Map;

/** Places a stop one price step beyond the market, and waits for the market to trigger it. On a derivative, a
 * reduce-only target for the whole position rests beside it.
 *
 * @param excessLots by which the stop is larger than the position
 * @param rejections collects the venue's reasons, of which one may be that the price has passed the stop
 */
record StopTrial(Probe probe, TestPlan plan, TestOrders orders, long excessLots, List<String> rejections) {
    /** Returns false, with the position still open, if the market has not triggered the stop. */
    boolean run() throws CheckEnded {
        orders.cancelOpen();
        // A session has no market data, so reopening the position provides the current prices.
        final long worstTicks = plan.direction() * Math.min(trade(Kind.EXIT), trade(Kind.ENTRY));
        final long lots = orders.closableLots();
        if (!plan.shard().isSpot()) {
            orders.place(Kind.TARGET);
        }
        final AttemptId stop = orders.newId(Kind.STOP);
        orders.moveStopsTo((worstTicks / plan.priceStepTicks() - plan.direction()) * plan.priceStepTicks());
        final VenueAnswer<VenueOrder> answer = orders.placeLarger(stop, Kind.STOP, excessLots);
        if (answer instanceof VenueAnswer.Refused<VenueOrder>) {
            rejections.add(Probe.describe(answer));
            return false;
        } else if (answer instanceof VenueAnswer.Ok<VenueOrder>(var order) && order.status() == Status.EXPIRED) {
            rejections.add("rejected after its receipt");
            return false;
        }
        if (!probe.eventually(() -> status(stop) != Status.OPEN)) {
            orders.cancelOpen();
            probe.eventually(() -> status(stop) != Status.OPEN);
            if (status(stop) != Status.FILLED) {
                return false;
            }
        }
        final Status status = status(stop);
        violatedUnless(status == Status.FILLED, "the stop ended as " + status);
        violatedUnless(
                probe.eventually(() -> filledLots(stop) == lots),
                "the stream lacks fills that can be traced to the stop");
        violatedUnless(
                probe.eventually(() -> orders.gainedLots()
                                .abs()
                                .subtract(orders.roundingLots())
                                .longValue()
                        < plan.stepLots()),
                "the position is not closed");
        violatedUnless(
                !probe.session.renamesTriggeredStops() || probe.eventually(() -> isInHistory(stop)),
                "the history of triggered stops lacks it");
        return true;
    }

    /** Returns the worst price for the position, signed by its direction, once the holdings show the trade. */
    long trade(Kind kind) throws CheckEnded {
        final String name = orders.name(orders.place(kind));
        probe.await(Probe.SETTLE_NS, () -> probe.events.end(name).isPresent());
        if (!probe.eventually(
                () -> orders.areHoldingsCurrent() && (orders.closableLots() > 0) == (kind == Kind.ENTRY))) {
            throw CheckEnded.failed("a market order was not filled");
        }
        return probe.events.fills(name).stream()
                .mapToLong(fill -> plan.direction() * fill.priceTicks())
                .min()
                .orElseThrow(() -> CheckEnded.failed("a market order was not filled"));
    }

    private boolean isInHistory(AttemptId stop) throws CheckEnded {
        return probe.<Map<Long, String>>get(
                        "the triggered stops", then -> probe.session.stopHistory(probe.nowNs(), plan.shard(), then))
                .containsValue(orders.name(stop));
    }

    private Status status(AttemptId stop) throws CheckEnded {
        return orders.query(stop) instanceof VenueAnswer.Ok<VenueOrder>(var order) ? order.status() : Status.OPEN;
    }

    /** Identifies the fills as the gateway does: by the stop's name, or by the orders that it has placed. */
    private long filledLots(AttemptId stop) throws CheckEnded {
        return probe.session.renamesTriggeredStops()
                ? probe.events.filledLots(probe.<List<Long>>get(
                        "the stop's orders", then -> probe.session.triggeredOrders(probe.nowNs(), stop, then)))
                : probe.events.filledLots(orders.name(stop));
    }
}
