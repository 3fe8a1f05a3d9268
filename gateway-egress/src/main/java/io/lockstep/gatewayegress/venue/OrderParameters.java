package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Request parameters in the protocol of {@link VenueRegistry#DEFAULT}, with which a backtest calls the paper venue directly. */
public interface OrderParameters {
    static OrderParameters load() {
        return VenueRegistry.DEFAULT.load(OrderParameters.class);
    }

    /** Writes the parameters of a new order, without authentication. */
    void place(int cell, PlaceRequest request, VenueShard shard, ParameterSink params);

    /** Writes the parameters that every request about a symbol has. */
    void about(VenueShard shard, long timeNs, ParameterSink params);

    default SequencedMap<String, String> place(int cell, PlaceRequest request, VenueShard shard) {
        final SequencedMap<String, String> params = new LinkedHashMap<>();
        place(cell, request, shard, params::put);
        return params;
    }

    default SequencedMap<String, String> about(VenueShard shard, long timeNs) {
        final SequencedMap<String, String> params = new LinkedHashMap<>();
        about(shard, timeNs, params::put);
        return params;
    }
}
