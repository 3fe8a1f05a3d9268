package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;

/** The operations on conditional orders. */
public enum AlgoRequest {
    PLACE,
    CANCEL,
    CANCEL_ALL,
    STATUS,
    OPEN,
    ALL;

    public Outcome run(AlgoOrders desk, Caller caller, Parameters parameters) throws Refusal {
        return switch (this) {
            case PLACE -> desk.place(caller, parameters);
            case CANCEL -> desk.cancel(caller, parameters);
            case CANCEL_ALL -> desk.cancelAll(caller, parameters);
            case STATUS -> desk.status(caller, parameters);
            case OPEN -> desk.open(caller, parameters);
            case ALL -> desk.all(caller, parameters);
        };
    }
}
