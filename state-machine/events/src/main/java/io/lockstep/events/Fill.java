package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import java.math.BigDecimal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A trade was booked. Each trade appears exactly once.
 *
 * @param orderId 0 for an order that this cell did not place
 * @param strategy null for an operator's order, or an order that the engine does not know
 * @param tradeId the venue's id, unique within the shard
 * @param fee in {@code feeAsset}; negative for a rebate
 * @param realisedPnl in the settlement asset, before fees
 * @param origin {@code ORDER}, or why the venue traded on its own
 * @param venueTime when the venue executed it, which is long before the booking after an outage; null if the venue gave none
 * @param exit the kind of the order, if it is a stop or a target
 */
public record Fill(
        @JsonUnwrapped EventHeader header,
        long orderId,
        int attempt,
        ShardRef shard,
        @Nullable StrategyRef strategy,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long tradeId,
        Side side,
        BigDecimal price,
        BigDecimal quantity,
        Liquidity liquidity,
        BigDecimal fee,
        String feeAsset,
        BigDecimal realisedPnl,
        FillOrigin origin,
        @Nullable Instant venueTime,
        @Nullable ExitKind exit)
        implements Event {}
