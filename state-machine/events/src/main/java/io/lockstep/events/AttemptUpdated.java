package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.RequestState;
import java.math.BigDecimal;

/**
 * The state of an attempt changed.
 *
 * @param filled of this attempt
 * @param venueOrderId 0 until the venue reports it
 * @param venueCode the venue's error code, or the code of a {@code NotSentCause}; 0 if there is none
 */
public record AttemptUpdated(
        @JsonUnwrapped EventHeader header,
        long orderId,
        int attempt,
        ShardRef shard,
        OrderState state,
        BigDecimal filled,
        RequestState placeRequest,
        RequestState cancelRequest,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long venueOrderId,
        int venueCode)
        implements Event {}
