package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import java.util.Arrays;
import java.util.function.Consumer;

/** Between a request that changes orders and the exchange: most go through, and some meet a fault, in OKX's words. */
final class TradeFaults {
    /** Takes the answer. */
    interface Answer {
        void send(int status, byte[] json);
    }

    private final PaperVenue venue;
    private final FaultPlan plan;

    TradeFaults(PaperVenue venue, FaultPlan plan) {
        this.venue = venue;
        this.plan = plan;
    }

    /** @param isNew whether it places orders: an exchange that has too much to do spares the others */
    void ask(Asker asker, boolean isNew, Reply reply, Consumer<Answer> request) {
        final Fault fault = plan.strikes(Fault.Chance.ORDER_REQUEST);
        if (fault == null || (fault == Fault.OVERLOADED_1008 && !isNew)) {
            request.accept(reply::send);
            return;
        }
        switch (fault) {
            case UNKNOWN_503_LOST, TIMEOUT_1007_LOST, TIMEOUT_408_LOST -> refuse(asker, reply, OkxErrors.TIMED_OUT);
            case UNKNOWN_503_DONE, TIMEOUT_408_DONE, UNEXPECTED_1006_DONE, HTML_502_DONE ->
                request.accept((_, _) -> reply.refuse(OkxErrors.TIMED_OUT));
            case TIMEOUT_1007_DONE_LATER -> {
                refuse(asker, reply, OkxErrors.TIMED_OUT);
                venue.later(plan.durationNs(fault), () -> request.accept((_, _) -> {}));
            }
            case UNAVAILABLE_503, INTERNAL_503, ERROR_IN_200 -> refuse(asker, reply, OkxErrors.UNAVAILABLE);
            case OVERLOADED_1008 -> refuse(asker, reply, OkxErrors.BUSY);
            case CUT_BEFORE -> reply.connection().cut();
            case CUT_AFTER -> request.accept((_, _) -> reply.connection().cut());
            case TRUNCATED_ANSWER ->
                request.accept((status, json) -> reply.send(status, Arrays.copyOf(json, json.length / 2)));
            case LATE_ANSWER ->
                request.accept((status, json) -> venue.later(plan.durationNs(fault), () -> reply.send(status, json)));
            default -> request.accept(reply::send);
        }
    }

    private void refuse(Asker asker, Reply reply, VenueError error) {
        venue.deliver(asker.connection().lane(), () -> reply.refuse(error));
    }
}
