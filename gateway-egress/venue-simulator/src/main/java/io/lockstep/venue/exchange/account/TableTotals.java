package io.lockstep.venue.exchange.account;

import java.util.List;
import java.util.Map;

/** What an {@link OrderTable} has accumulated, without its orders. The names are those of a {@link LedgerCheckpoint}'s file. */
record TableTotals(
        Counters counters,
        long nextAlgoId,
        boolean truncatesPnl,
        Map<String, Long> insuranceUnits,
        List<PaperAccount.Totals> accounts) {
    static final class Counters {
        public long nextOrderId = 1;
        public long nextListId = 1;
        public long nextTradeId = 1;
        public long nextTransactionId = 1;
        public long acceptedCount;
        public long rejectedCount;
    }
}
