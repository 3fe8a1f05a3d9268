package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Doc("The value of the cell's accounts, and the results of its closed trades")
public record Performance(
        @Doc("Absent until a venue has reported a balance") @Nullable
        Value value,

        List<Outcome> closed,
        List<Profit> strategies) {
    @Doc("A strategy's realised and unrealised PnL, after fees and funding")
    public record Profit(
            String strategy,
            String asset,
            Decimal total,
            @Doc("Since midnight UTC") Decimal today) {}

    @Doc("All wallets at the mid price, plus the unrealised PnL of derivatives")
    public record Value(
            @Doc("The reporting asset, or else the first shard's settlement asset")
            String asset,

            Decimal total,

            @Doc("Assets that total excludes, because no instrument prices them")
            List<String> unpriced,

            @Doc("Accounts whose venue has not reported a balance")
            List<Integer> unconfirmed) {}

    @Doc("The closed trades of one strategy with one tag. A hedged position is one trade")
    public record Outcome(
            String strategy,
            @Doc("Empty for trades without a tag") String tag,
            String asset,
            long trades,

            @Doc("Trades with a profit after fees and funding")
            long wins,

            Decimal pnl) {}
}
