package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.Side;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Doc("A trade of one of the cell's orders")
public record Fill(
        Instant time,
        String shard,
        int instrument,
        long order,
        int attempt,
        @Doc("The venue's trade ID") String trade,
        Side side,
        @Nullable Decimal price,
        Decimal quantity,
        @Doc("Negative for a rebate") Decimal fee,
        String feeAsset,
        Liquidity liquidity,
        @Doc("\"by hand\" for an operator's order") String strategy,

        @Doc("When the venue executed it; time is when the cell booked it") @Nullable
        Instant venueTime) {}
