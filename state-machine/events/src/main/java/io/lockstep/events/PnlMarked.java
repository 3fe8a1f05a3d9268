package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The amounts that turn a shard's ledger postings into the PnL of one holder, as {@code PnlTracker} attributes it. Unlike that tracker's
 * results, these do not depend on where a stream began, so a projection can resume from a snapshot.
 *
 * @param owner a strategy with its own position; null for the shared part, and for the shard's last trader, who has the ledger's postings
 * @param shared whether the holder is the shared part
 * @param trader the name under which the shared part counts from now on; null if it stays the same
 * @param asOf the time of the prices
 * @param beforeEntry whether it applies before this entry's fill, and so to the previous trader
 * @param realised moved from other holders; an entry's amounts sum to zero, as do those of {@code funding} and {@code fees}
 * @param convertedFees fees moved from a third asset to the settlement asset
 * @param unrealised the holder's whole unrealised PnL, not a change
 */
public record PnlMarked(
        @JsonUnwrapped EventHeader header,
        ShardRef shard,
        @Nullable StrategyRef owner,
        boolean shared,
        @Nullable String trader,
        Instant asOf,
        boolean beforeEntry,
        String asset,
        BigDecimal realised,
        BigDecimal funding,
        BigDecimal fees,
        BigDecimal convertedFees,
        BigDecimal unrealised)
        implements Event {}
