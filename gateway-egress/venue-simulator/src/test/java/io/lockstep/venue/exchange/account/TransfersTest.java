package io.lockstep.venue.exchange.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.venue.exchange.TestVenue;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Market;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deposits, withdrawals and large balances at the paper venue. */
final class TransfersTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private static String transfer(TestVenue floor, Market market, String amount, String asset, boolean isReported) {
        return Decimals.money(floor.venue()
                .accounts()
                .transfers()
                .transfer(floor.account().name(), market, asset, new BigDecimal(amount), isReported));
    }

    @Test
    void shouldKeepABalanceAbove92BillionExactAcrossTradesAndARestart() throws IOException, Refusal {
        try (TestVenue floor = new TestVenue(Market.SPOT, directory, "1000")) {
            transfer(floor, Market.SPOT, "120000000000.00000001", "BTC", false);
            floor.book(9_999, 10_000);
            floor.place("a", "BUY", "0.002", "100");
            floor.restart();

            assertThat(transfer(floor, Market.SPOT, "-1", "BTC", true)).isEqualTo("119999999999.00200001");
        }
    }

    @Test
    void shouldListOnlyReportedTransfers() throws IOException {
        try (TestVenue floor = new TestVenue(directory, "1000")) {
            final List<BigDecimal> events = new ArrayList<>();
            floor.venue().accounts().transfers().listen((_, transfer) -> events.add(transfer.amount()));
            transfer(floor, Market.USDM, "500", "USDT", true);
            transfer(floor, Market.USDM, "-7", "USDT", false);
            floor.restart();

            assertThat(floor.wallet()).isEqualTo("1493.00000000");
            assertThat(events).containsExactly(new BigDecimal("500"));
            assertThat(floor.account().incomes())
                    .extracting(PaperIncome::kind)
                    .containsExactly(PaperIncome.Kind.TRANSFER);
        }
    }

    @Test
    void shouldNotPayOutWhatOrdersLock() throws IOException, Refusal {
        try (TestVenue floor = new TestVenue(Market.SPOT, directory, "1000")) {
            floor.book(9_999, 10_000);
            floor.place("a", "BUY", "1", "90");

            assertThatThrownBy(() -> transfer(floor, Market.SPOT, "-911", "USDT", true))
                    .hasMessageContaining("only 910.00000000 is free");
        }
    }

    /** An older release wrote its fills without the field {@code pnl}, and its cell's ledger has their exact PnL. */
    @Test
    void shouldNotTruncatePnlInALedgerOfAnOlderRelease() throws IOException, Refusal {
        try (TestVenue floor = new TestVenue(directory, "1000")) {
            floor.venue().orders().keepPnlExact();
            floor.book(9_999, 10_000);
            floor.place("a", "BUY", "0.001", "100");
            floor.restart();

            assertThat(Files.readString(floor.ledger())).contains("\"fill\"").doesNotContain("pnl");
            assertThat(floor.venue().orders().truncatesPnl()).isFalse();
        }
    }
}
