package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The venue reported another balance or position than the ledger has. The affected shards are halted.
 *
 * @param shard null if the difference is in a wallet
 * @param text the event as one line of English
 */
public record DifferenceFound(
        @JsonUnwrapped EventHeader header,
        int account,
        @Nullable ShardRef shard,
        String asset,
        BigDecimal ledgerAmount,
        BigDecimal venueAmount,
        String text)
        implements Notice {}
