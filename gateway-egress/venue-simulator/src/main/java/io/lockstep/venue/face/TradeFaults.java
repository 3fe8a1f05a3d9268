package io.lockstep.venue.face;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.Connection;
import java.util.Arrays;
import java.util.function.Consumer;

/** Between a request that changes orders and the exchange: most go through, and some meet a fault. */
public record TradeFaults(
        PaperVenue venue, FaultPlan plan, VenueError timedOut, VenueError unavailable, VenueError busy) {
    /** Takes the answer. */
    public interface Answer {
        void send(int status, byte[] json);
    }

    /** Where the response to a request goes. */
    public interface Reply extends Answer {
        Connection connection();

        void refuse(VenueError error);
    }

    /** @param isNew whether it places orders: an exchange that has too much to do spares the others */
    public void ask(boolean isNew, Reply reply, Consumer<Answer> request) {
        final Fault fault = plan.strikes(Fault.Chance.ORDER_REQUEST);
        if (fault == null || (fault == Fault.OVERLOADED_1008 && !isNew)) {
            request.accept(reply);
            return;
        }
        switch (fault) {
            case UNKNOWN_503_LOST, TIMEOUT_1007_LOST, TIMEOUT_408_LOST -> refuse(reply, timedOut);
            case UNKNOWN_503_DONE, TIMEOUT_408_DONE, UNEXPECTED_1006_DONE, HTML_502_DONE ->
                request.accept((_, _) -> reply.refuse(timedOut));
            case TIMEOUT_1007_DONE_LATER -> {
                refuse(reply, timedOut);
                venue.later(plan.durationNs(fault), () -> request.accept((_, _) -> {}));
            }
            case UNAVAILABLE_503, INTERNAL_503, ERROR_IN_200 -> refuse(reply, unavailable);
            case OVERLOADED_1008 -> refuse(reply, busy);
            case CUT_BEFORE -> reply.connection().cut();
            case CUT_AFTER -> request.accept((_, _) -> reply.connection().cut());
            case TRUNCATED_ANSWER ->
                request.accept((status, json) -> reply.send(status, Arrays.copyOf(json, json.length / 2)));
            case LATE_ANSWER ->
                request.accept((status, json) -> venue.later(plan.durationNs(fault), () -> reply.send(status, json)));
            default -> request.accept(reply);
        }
    }

    private void refuse(Reply reply, VenueError error) {
        venue.deliver(reply.connection().lane(), () -> reply.refuse(error));
    }
}
