package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Side;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Doc("An order that the risk checks rejected")
public record Rejection(
        Instant time,
        String shard,
        String strategy,
        Side side,
        @Nullable Decimal price,
        @Doc("Absent if the shard does not exist") @Nullable Decimal quantity,
        RejectReason reason,
        String why) {}
