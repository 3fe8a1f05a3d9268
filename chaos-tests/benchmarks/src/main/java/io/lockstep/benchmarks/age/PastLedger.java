package io.lockstep.benchmarks.age;

import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.ledger.LedgerReader;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Market;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Generates the paper venue's past, in an account of its own: an entry and an exit for each trade. */
final class PastLedger {
    private PastLedger() {}

    static void write(Path directory, int days, long trades, long endNs) throws IOException {
        final long orders = 2 * trades;
        final long intervalNs = Duration.ofDays(days).toNanos() / orders;
        try (VenueLedger ledger =
                VenueLedger.open(directory.resolve(VenueLedger.FILE_NAME), LedgerReader.Mark.BEGINNING, _ -> {})) {
            for (long id = 1; id <= orders; id++) {
                final long timeNs = endNs - (orders - id) * intervalNs;
                final String symbol = "C" + ((id - 1) / 2 % PastTrading.PAIRS + 1) + "USDT";
                ledger.append(new Fact.Received(
                        timeNs,
                        id,
                        "past",
                        Market.SPOT,
                        symbol,
                        "past-" + id,
                        id % 2 == 1 ? "BUY" : "SELL",
                        "MARKET",
                        "",
                        "",
                        "1",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "",
                        Map.of()));
                ledger.append(new Fact.Accepted(timeNs, id, "", ""));
                ledger.append(new Fact.Filled(timeNs, id, id, "100", "1", "0.1", "USDT", false, false));
                ledger.commit();
            }
        }
    }
}
