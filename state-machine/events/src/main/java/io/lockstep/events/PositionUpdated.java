package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A shard's position after a fill, funding payment or correction. Amounts are totals since the shard was defined, in its
 * settlement asset.
 *
 * @param quantity negative for a short position
 * @param cost the entry value of the open position
 * @param realisedPnl before fees and funding
 * @param unrealisedPnl at the mid price; 0 without a price
 * @param fees paid
 * @param funding received; negative if paid
 * @param owners the parts of the quantity; null in the records of earlier releases
 */
public record PositionUpdated(
        @JsonUnwrapped EventHeader header,
        ShardRef shard,
        BigDecimal quantity,
        BigDecimal cost,
        BigDecimal realisedPnl,
        BigDecimal unrealisedPnl,
        BigDecimal fees,
        BigDecimal funding,
        @Nullable List<Owner> owners)
        implements Event {
    /** @param strategy null for the operator, and below behaviour level 9 for tick strategies */
    public record Owner(@Nullable StrategyRef strategy, BigDecimal quantity) {}
}
