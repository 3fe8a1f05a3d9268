package io.lockstep.venue;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.VenueServer;
import java.util.Map;

/** The paper venue's {@code /status}, and the source of its metrics. */
record VenueStatus(
        long frames,
        @JsonProperty("sourceEnded") boolean isFinished,
        int marketListeners,
        int accountListeners,
        @JsonProperty("ordersReceived") long received,
        @JsonProperty("ordersAccepted") long accepted,
        @JsonProperty("ordersRejected") long rejected,
        @JsonProperty("ordersOpen") long open,
        long trades,
        @JsonProperty("requestsLimited") long limited,
        Map<Fault, FaultPlan.Count> faults) {
    static final VenueStatus NONE = new VenueStatus(0, false, 0, 0, 0, 0, 0, 0, 0, 0, Map.of());

    static VenueStatus of(PaperVenue venue, VenueServer server, Player player, FaultPlan faults) {
        return new VenueStatus(
                player.frames(),
                player.isFinished(),
                server.handlers().marketStreams().size(),
                server.handlers().userStreams(),
                venue.orders().receivedCount(),
                venue.orders().acceptedCount(),
                venue.orders().rejectedCount(),
                venue.orders().openCount(),
                venue.orders().tradeCount(),
                server.handlers().limited(),
                faults.counts());
    }
}
