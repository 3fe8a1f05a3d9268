package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;
import io.lockstep.commands.json.Numeric;

/** Sets the eight limits without which a shard cannot trade. Loosening needs four-eyes approval. */
@Doc("Sets the eight limits without which a shard cannot trade. Loosening needs four-eyes approval")
@Endpoint(
        method = "PUT",
        path = "/v1/shards/{shard}/limits",
        right = "RISK",
        summary = "Set a shard's mandatory limits")
public record SetShardLimits(
        @Doc("The shard's name or number") @InPath @Numeric String shard,
        @Doc("Largest quantity of an order") @Numeric String maxOrder,

        @Doc("Largest value of an order, in the quote asset") @Numeric
        String maxOrderNotional,

        @Doc("How much worse than the mid price a price may be, such as 1%") @Numeric
        String priceCollar,

        @Doc("Largest position, including open orders") @Numeric
        String maxPosition,

        @Doc("Most orders sent within the window") @Numeric String maxOrders,
        @Doc("Length of that window, such as 1s") @Numeric String window,

        @Doc("Orders are rejected if the market data is older than this") @Numeric
        String staleAfter,

        @Doc("An order must reach the venue within this time") @Numeric
        String placeWithin)
        implements OperatorCommand {
    /** In place of a quantity: the largest that the engine accepts. */
    public static final String UNLIMITED = "unlimited";
}
