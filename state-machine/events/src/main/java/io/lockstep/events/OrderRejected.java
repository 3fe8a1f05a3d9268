package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Side;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The engine rejected a new order, an amendment or a cancel. For rejections by the venue, see {@link AttemptUpdated}.
 *
 * @param strategy null for an operator's order
 * @param price null for an order at market
 */
public record OrderRejected(
        @JsonUnwrapped EventHeader header,
        long orderId,
        ShardRef shard,
        @Nullable StrategyRef strategy,
        Side side,
        @Nullable BigDecimal price,
        BigDecimal quantity,
        RejectReason reason)
        implements Event {}
