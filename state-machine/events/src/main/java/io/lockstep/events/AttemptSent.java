package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.codecs.ClientOrderId;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import java.math.BigDecimal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The engine handed an attempt to the order gateway.
 *
 * @param strategy null for an operator's order
 * @param price null for a market order
 * @param epoch of the gateway's lease
 * @param committedTime when the attempt was created
 * @param deadline the gateway and the venue reject the attempt after this time
 * @param causeTime when the feed received the market data that led to the attempt; null if none did
 * @param repeated true if the engine had withheld the attempt, or the gateway missed it and requested it again; it is still placed at most once
 * @param ownerId the last part of the client order id; null if it has none
 */
public record AttemptSent(
        @JsonUnwrapped EventHeader header,
        long orderId,
        int attempt,
        ShardRef shard,
        @Nullable StrategyRef strategy,
        Side side,
        OrderType type,
        TimeInForce timeInForce,
        boolean postOnly,
        boolean reduceOnly,
        @Nullable BigDecimal price,
        BigDecimal quantity,
        int gatewayId,
        long epoch,
        Instant committedTime,
        Instant deadline,
        @Nullable Instant causeTime,
        boolean repeated,
        @Nullable Integer ownerId)
        implements Event {
    /** The attempt's id at the venue. The cell number is the gateway's setting {@code cell}, which the log does not contain. */
    public String clientOrderId(int cellNumber) {
        return new ClientOrderId(
                        cellNumber, shard.id(), orderId, attempt, ownerId == null ? ClientOrderId.NO_OWNER : ownerId)
                .text();
    }
}
