package io.lockstep.chaostests.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.CellReport;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import io.lockstep.services.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backstops close a long and a short position while every process of a one-member cell is dead. */
@Tag("slow")
@Tag("long")
final class BackstopDrillTest {
    @TempDir
    private Path directory;

    @TempDir
    private Path market;

    @ParameterizedTest
    @CsvSource({
        "binance, BINANCE_USDM, USDT, 0.01, 0.1",
        "okx, OKX_SWAP, -USDT-SWAP, 1, 1",
        "bybit, BYBIT_LINEAR, USDT, 0.01, 0.1"
    })
    void shouldClosePositionsAtTheVenueAndBookThemOnce(
            String exchange, String venue, String suffix, String btc, String eth) throws Exception {
        FlatMarket.record(market, "BTCUSDT", 60_000);
        FlatMarket.record(market, "ETHUSDT", 3_000);
        try (DeployedCell cell =
                new DeployedCell(directory, "-Xmx512m", port -> settings(port, exchange, venue, suffix))) {
            cell.up();
            cell.awaitReady();
            cell.command("submit --shard 0 BUY " + btc + " --bracket-stop 59000 --bracket-take-profit 62000");
            cell.command("submit --shard 1 SELL " + eth + " --bracket-stop 3050 --bracket-take-profit 2900");
            cell.awaitShown("backstop 58410", "backstop 3080\\.5");

            // The paper venue takes other prices only at a restart, and keeps its orders.
            cell.killWithVenue();
            FlatMarket.record(market, "BTCUSDT", 58_000);
            FlatMarket.record(market, "ETHUSDT", 3_100);
            cell.start("venue", List.of(), "venue-simulator", "--config=" + cell.file());
            Await.until("the fills of both backstops", () -> cell.filledOrders().size() == 4);
            cell.killWithVenue();

            cell.up();
            cell.awaitReady();
            final URI status =
                    URI.create("http://" + cell.first(ProcessKind.MEMBER).status() + "/status");
            try (StatusClient http = new StatusClient(Duration.ofMinutes(1))) {
                Await.until(
                        "the end of all orders",
                        () -> http.send("GET", status).body().contains("\"openOrders\":0"));
            }
            assertThat(cell.command("show")).doesNotContain("HALTED", "unassigned");
            assertThat(cell.filledOrders()).containsExactlyInAnyOrder("0.010", "0.010", "0.100", "0.100");
        }
        final CellReport report = CellReport.of(directory.resolve("data"), List.of(), List.of());
        assertThat(report.audit().isGood()).as(report.summary()).isTrue();
        assertThat(count("conditional-end|triggered")).isEqualTo(2);
        assertThat(count("conditional")).isEqualTo(count("conditional-end"));
        assertThat(count("accepted")).isEqualTo(count("fill|cancelled|expired"));
    }

    private String settings(int port, String exchange, String venue, String suffix) {
        return """
                deployment { members = ["127.0.0.1:%d"], edge = "" }
                feed.source = "%s:http://127.0.0.1:%d"
                venue { source = "file:%s", speed = "1" }
                cell.instruments = [{ id = 0, venue = %s, symbol = BTC%s }, { id = 1, venue = %5$s, symbol = ETH%6$s }]
                cell.btc { max-order = "10", max-position = "10" }
                gateway.accounts = [{ id = 1, venue = %5$s, api-key = paper }]
                """.formatted(port, exchange, port + 100, market, venue, suffix);
    }

    private long count(String facts) throws IOException {
        return VenueLedgerFile.read(CellReport.ledgerIn(directory.resolve("data"))).stream()
                .filter(line -> line.fields().getOrDefault("fact", "").matches(facts))
                .count();
    }
}
