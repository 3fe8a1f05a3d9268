package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.RejectReason;
import java.time.Instant;
import java.util.List;

@Doc("Counts over the part of the log that the edge has read")
public record Statistics(
        Instant since, List<Activity> strategies, List<RejectionCount> refused, List<EventCount> events) {
    @Doc("A strategy's orders and fills in one settlement asset")
    public record Activity(
            String strategy,
            long orders,

            @Doc("Ended orders that were filled wholly or partly")
            long filledOrders,

            long fills,
            long makerFills,
            @Doc("Traded notional") Decimal volume,
            String asset) {}

    public record RejectionCount(RejectReason reason, String why, long count) {}

    public record EventCount(String type, long count) {}
}
