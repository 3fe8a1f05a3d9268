package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.OrderParameters;
import io.lockstep.gatewayegress.venue.ParameterSink;
import java.util.concurrent.TimeUnit;

/** The parameters of Binance's order requests. */
public final class BinanceOrderParameters implements OrderParameters {
    @Override
    public void place(int cell, PlaceRequest request, VenueShard shard, ParameterSink params) {
        final AttemptId id = request.id();
        final BinanceDialect dialect = BinanceDialect.of(shard.venue());
        about(shard, request.committedTimeNs(), params);
        params.putClientOrderId(
                dialect.isAlgo(id) ? "clientAlgoId" : "newClientOrderId",
                new ClientOrderId(cell, id.shardId(), id.orderId(), id.attempt(), id.ownerId()));
        params.putNumber("recvWindow", TimeUnit.NANOSECONDS.toMillis(request.deadlineNs() - request.committedTimeNs()));
        dialect.describe(request, shard, params);
    }

    @Override
    public void about(VenueShard shard, long timeNs, ParameterSink params) {
        params.putNumber("timestamp", TimeUnit.NANOSECONDS.toMillis(timeNs));
        params.put("symbol", shard.symbol());
    }
}
