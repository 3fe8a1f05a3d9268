package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import java.util.SequencedMap;

/** Request parameters in the protocol of {@link VenueRegistry#DEFAULT}, with which a backtest calls the paper venue directly. */
public interface OrderParameters {
    static OrderParameters load() {
        return VenueRegistry.DEFAULT.load(OrderParameters.class);
    }

    /** The parameters of a new order, without authentication. */
    SequencedMap<String, String> place(int cell, PlaceRequest request, VenueShard shard);

    /** The parameters that every request about a symbol has. */
    SequencedMap<String, String> about(VenueShard shard, long timeNs);
}
