package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.StopState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Doc("One owner's open position on a shard")
public record OpenTrade(
        String shard,
        int instrument,

        @Doc("A strategy or bot; unassigned for the operator")
        String owner,

        @Doc("Whether it was recovered from the venue, and must be assigned or closed")
        boolean isUnowned,

        @Doc("The strategy that opened it, or \"by hand\"") String strategy,

        @Doc("Absent if it precedes the stored log") @Nullable
        Instant opened,

        @Nullable Long entryOrder,
        @Doc("Negative for a short position") Decimal quantity,
        String quantityAsset,
        @Doc("The quantity as an amount of coin") Decimal coins,

        @Doc("SHIB also for 1000SHIB; the quote asset of an inverse contract")
        String coin,

        @Doc("Average price of the open quantity") Decimal entryPrice,

        @Doc("Mid price. It is absent while the market data is stale, as are the figures that need it") @Nullable
        Decimal price,

        @Doc("Settlement asset") String asset,
        @Doc("Unrealised PnL before fees") @Nullable Decimal pnl,

        @Doc("pnl as a percentage of the entry value") @Nullable
        Decimal returnPercent,

        @Doc("Trigger price of the nearest stop") @Nullable Decimal stop,
        @Doc("From the mid price") @Nullable Decimal stopDistancePercent,
        StopState stopState,
        @Doc("Why the stop cannot work") @Nullable String problem,

        @Doc(
                "From the entry price, before fees and slippage; negative for a profit. Absent unless working stops cover the whole position")
        @Nullable
        Decimal lossIfStopped,

        @Doc("Price of the nearest take-profit") @Nullable Decimal target,
        BackstopState backstopState,

        @Doc("Trigger price of the stop that the venue has confirmed") @Nullable
        Decimal backstop,

        @Doc("The latest partial exits") List<TradeExit> exits,

        @Doc("The strategy's tag for the entry") @Nullable String tag,

        @Doc("Cost of the open quantity, in the settlement asset")
        Decimal entryValue,

        @Doc("Shared by the legs of one hedged trade") @Nullable
        String hedgedTrade,

        @Doc("Whether the other leg of a hedged position offsets it, within the tolerance")
        boolean isHedged) {}
