package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.PostingReason;
import java.math.BigDecimal;
import java.util.List;

/**
 * A group of ledger entries was posted. The entries sum to zero for each asset.
 *
 * @param reference the venue's trade or transaction id, depending on the reason
 */
public record Posting(
        @JsonUnwrapped EventHeader header,
        int account,
        PostingReason reason,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long reference,
        List<Entry> entries)
        implements Event {
    public Posting {
        entries = List.copyOf(entries);
    }

    /**
     * One debit or credit.
     *
     * @param ownerId an account or a shard, as {@link LedgerKind#owner} defines
     * @param owner such as {@code account 1} or {@code BTCUSDT.spot#1}
     * @param amount positive for a debit
     */
    public record Entry(LedgerKind kind, int ownerId, String owner, String asset, BigDecimal amount) {}
}
