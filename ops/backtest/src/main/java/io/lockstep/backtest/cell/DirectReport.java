package io.lockstep.backtest.cell;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.Side;

/** An execution report of a taker order that is passed to the engine without being encoded. Fees are in the settlement asset. */
record DirectReport(
        AttemptId id,
        long epoch,
        ExecutionKind kind,
        Side side,
        long venueOrderId,
        long tradeId,
        long priceTicks,
        long quantityLots,
        long feeUnits,
        long venueTimeNs)
        implements ExecutionReport {
    @Override
    public int shardId() {
        return id.shardId();
    }

    @Override
    public long orderId() {
        return id.orderId();
    }

    @Override
    public int attempt() {
        return id.attempt();
    }

    @Override
    public Liquidity liquidity() {
        return Liquidity.TAKER;
    }

    @Override
    public long feeAssetHead() {
        return 0;
    }

    @Override
    public int feeAssetTail() {
        return 0;
    }

    @Override
    public FillOrigin fillOrigin() {
        return FillOrigin.ORDER;
    }

    @Override
    public int venueCode() {
        return 0;
    }
}
