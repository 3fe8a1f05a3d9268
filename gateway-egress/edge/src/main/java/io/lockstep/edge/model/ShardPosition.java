package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.MarginMode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

@JsonTypeName("Position")
@Doc("The position and PnL of a shard")
public record ShardPosition(
        String shard,
        int instrument,
        int account,
        @Doc("Negative for a short position") Decimal quantity,
        String quantityAsset,
        @Doc("The quantity as an amount of coin") Decimal coins,

        @Doc("SHIB also for 1000SHIB; the quote asset of an inverse contract")
        String coin,

        @Doc("Average entry price; absent without a position") @Nullable
        Decimal averagePrice,

        @Doc("Settlement asset, in which the following amounts are given")
        String asset,

        @Doc("Realised PnL before fees and funding") Decimal closed,
        @Doc("Unrealised PnL at the mid price") Decimal open,

        @Doc("Only for a hedged leg without quotes: the estimate that replaces its mid price") @Nullable
        Decimal estimatedPrice,

        Decimal fees,

        @Doc("Fees in third assets that have no price, and are not included in fees")
        Map<String, Decimal> unpricedFees,

        @Doc("Funding received") Decimal funding,
        @Doc("Total PnL after fees and funding") Decimal profit,
        @Doc("The open position by owner") List<Owner> owners,

        @Doc("Absent on spot, and until the venue has reported it") @Nullable
        Margin margin) {
    @JsonTypeName("PositionMargin")
    @Doc("The margin settings at the venue")
    public record Margin(
            MarginMode mode,
            int leverage,

            @Doc("An estimate; absent if there is none") @Nullable
            Decimal liquidationPrice,

            @Doc("Whether a stop or backstop lies beyond the liquidation price")
            boolean isStopBeyondLiquidation,

            @Doc("Why entries wait or are rejected; absent if the venue has the requested settings") @Nullable
            String problem) {}

    @JsonTypeName("PositionOwner")
    @Doc("One owner's part of a position, and its stop")
    public record Owner(
            @Doc("A strategy or bot; unassigned for the operator")
            String owner,

            Decimal quantity,

            @Doc("Trigger price of the nearest stop") @Nullable
            Decimal stop,

            StopState stopState,

            @Doc("Why the stop cannot work; absent if it can, or if none is set") @Nullable
            String problem,

            @Doc("The state of the stop order at the venue") BackstopState backstopState,

            @Doc("Trigger price of the backstop; absent until the venue has confirmed one") @Nullable
            Decimal backstop,

            @Doc("The quantity that the confirmed backstop covers") @Nullable
            Decimal backstopQuantity) {}
}
