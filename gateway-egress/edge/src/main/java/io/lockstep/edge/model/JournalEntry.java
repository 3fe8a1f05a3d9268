package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.PostingReason;
import java.time.Instant;
import java.util.List;

@Doc("A group of ledger postings, which sums to zero for each asset")
public record JournalEntry(
        Instant time,
        int account,
        PostingReason reason,

        @Doc("Depends on the reason; the trade ID of a fill")
        String reference,

        List<Posting> postings) {
    public record Posting(
            LedgerKind kind,
            String owner,
            String asset,
            @Doc("Positive for a debit") Decimal amount) {}
}
