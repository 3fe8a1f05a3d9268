package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Doc("One owner's position, from its first fill until it was flat or reversed")
public record ClosedTrade(
        String shard,
        int instrument,
        @Doc("The strategy that opened it, or \"by hand\"") String strategy,

        @Doc("Absent if it precedes the stored log") @Nullable
        Instant opened,

        Instant closed,
        @Nullable Long entryOrder,

        @Doc("Sum of its entries; negative for a short position")
        Decimal quantity,

        String quantityAsset,
        @Doc("The quantity as an amount of coin") Decimal coins,

        @Doc("SHIB also for 1000SHIB; the quote asset of an inverse contract")
        String coin,

        Decimal entryPrice,
        Decimal exitPrice,
        @Doc("Settlement asset") String asset,
        @Doc("After fees and funding") Decimal pnl,

        @Doc("pnl as a percentage of the entry value") @Nullable
        Decimal returnPercent,

        @Doc("Reason of the last exit") ExitReason exitReason,

        @Doc("The last exits, oldest first. GET /v1/orders/{order}/why explains each")
        List<TradeExit> exits,

        @Doc("The strategy's tag for the entry") @Nullable String tag,

        @Doc("Value of its entries, in the settlement asset")
        Decimal entryValue,

        @Doc("Shared by the legs of one hedged trade") @Nullable
        String hedgedTrade) {}
