package io.lockstep.edge.api;

import io.lockstep.edge.model.Scalar;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import org.jspecify.annotations.Nullable;

/** The request bodies of the command routes. */
final class CommandBodies {
    private CommandBodies() {}

    record PlaceOrder(
            Scalar shard,
            Side side,
            @Nullable OrderType type,
            Scalar quantity,
            @Nullable Scalar price,
            @Nullable Scalar stop,
            @Nullable Scalar takeProfit,
            @Nullable Scalar trailingDistance,
            @Nullable TriggerBy triggerBy,
            @Nullable TimeInForce timeInForce,
            @Nullable Scalar expiresAfter,
            @Nullable Boolean postOnly,
            @Nullable Boolean reduceOnly,
            @Nullable Scalar displayQuantity,
            @Nullable Scalar twapDuration,
            @Nullable Scalar twapSlices,
            @Nullable Scalar bracketTakeProfit,
            @Nullable Scalar bracketStop,
            @Nullable Scalar ocoStop) {}

    record AmendOrder(
            @Nullable Scalar price,
            @Nullable Scalar quantity,
            @Nullable Scalar trigger) {}

    record CancelAll(
            @Nullable Scalar shard,
            @Nullable Scalar account,
            @Nullable Scalar strategy) {}

    record HaltTrading(
            @Nullable Scalar shard,
            @Nullable Scalar account,
            @Nullable Scalar strategy) {}

    record SetTradingState(
            TradingState state,
            @Nullable Scalar shard,
            @Nullable Scalar account,
            @Nullable Scalar strategy) {}

    record SetLimit(
            RiskLimit limit,
            @Nullable Scalar value,
            @Nullable Boolean remove,
            @Nullable Scalar shard,
            @Nullable Scalar account,
            @Nullable Scalar strategy) {}

    record DecideChange(String decision) {}

    record ControlStrategy(StrategyAction action) {}

    record SetParameter(Scalar value) {}

    record CorrectLedger(
            @Nullable Scalar account,
            @Nullable String asset,
            @Nullable Scalar shard,
            @Nullable Scalar price,
            Scalar amount,
            String reason) {}

    record SetTolerance(
            Scalar account,
            String asset,
            Scalar amount,
            @Nullable String reason) {}
}
