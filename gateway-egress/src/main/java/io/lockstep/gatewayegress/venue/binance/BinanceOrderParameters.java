package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.OrderParameters;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/** The parameters of Binance's order requests. */
public final class BinanceOrderParameters implements OrderParameters {
    @Override
    public SequencedMap<String, String> place(int cell, PlaceRequest request, VenueShard shard) {
        final SequencedMap<String, String> params = about(shard, request.committedTimeNs());
        params.put("newClientOrderId", request.id().clientOrderId(cell));
        params.put(
                "recvWindow",
                Long.toString(TimeUnit.NANOSECONDS.toMillis(request.deadlineNs() - request.committedTimeNs())));
        BinanceDialect.of(shard.venue()).describe(request, shard, params);
        return params;
    }

    @Override
    public SequencedMap<String, String> about(VenueShard shard, long timeNs) {
        final SequencedMap<String, String> params = new LinkedHashMap<>();
        params.put("timestamp", Long.toString(TimeUnit.NANOSECONDS.toMillis(timeNs)));
        params.put("symbol", shard.symbol());
        return params;
    }
}
