package io.lockstep.cell;

import io.lockstep.cell.audit.VenueLedgerFile;
import java.io.IOException;

/** The market decides when an order is filled: a test that counts on a fill waits for one. */
final class Fills {
    private Fills() {}

    static void awaitOne(TradingCell trading) throws IOException {
        trading.await(
                "a fill at the venue",
                () -> VenueLedgerFile.read(trading.cell().ledger()).stream().anyMatch(VenueLedgerFile.Line::isFill));
    }
}
