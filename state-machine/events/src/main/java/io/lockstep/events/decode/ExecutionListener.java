package io.lockstep.events.decode;

import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.OrderState;

/** The execution events in the engine's own units, for a consumer that must not allocate. Each method matches an event record. */
public interface ExecutionListener {
    /** @param priceTicks 0 for a market order */
    void onAttemptSent(int shardId, long orderId, int attempt, long priceTicks, long quantityLots);

    void onAttemptUpdated(long orderId, int attempt, OrderState state, long filledLots, int venueCode);

    /** @param signedLots negative for a sale */
    void onFill(int shardId, long orderId, long signedLots, long priceTicks, Liquidity liquidity, FillOrigin origin);

    /** Follows each fill and funding payment. The amounts are the shard's totals. */
    void onPositionUpdated(int shardId, long positionLots, long realisedUnits, long feesUnits, long fundingUnits);
}
