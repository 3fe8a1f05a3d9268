package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.Proposal;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The engine decided on a proposal of a strategy or an operator.
 *
 * @param strategy null for an operator's order
 * @param price null for an order at market
 * @param reason null if the proposal was accepted
 */
public record Decision(
        @JsonUnwrapped EventHeader header,
        Proposal.Kind action,
        long orderId,
        ShardRef shard,
        @Nullable StrategyRef strategy,
        Side side,
        @Nullable BigDecimal price,
        BigDecimal quantity,
        @Nullable RejectReason reason)
        implements Event {}
