package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.Side;
import java.math.BigDecimal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A gateway reported the result of an attempt. Reports can describe the same trade twice: use {@link Fill} for accounting.
 *
 * @param orderId 0 for an order that this cell did not place
 * @param price null unless the report is a fill
 * @param quantity null unless the report has one
 * @param fee null unless the report is a fill
 * @param tradeId 0 unless the report is a fill
 * @param venueTime null if the venue gave none
 * @param ignoredBecause why the engine did not apply the report, such as {@code DUPLICATE_FILL}; null if it did
 */
public record ExecutionReported(
        @JsonUnwrapped EventHeader header,
        long orderId,
        int attempt,
        ShardRef shard,
        ExecutionKind kind,
        Side side,
        @Nullable BigDecimal price,
        @Nullable BigDecimal quantity,
        @Nullable BigDecimal fee,
        @Nullable String feeAsset,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long tradeId,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long venueOrderId,
        int venueCode,
        @Nullable Instant venueTime,
        @Nullable RejectReason ignoredBecause)
        implements Event {}
