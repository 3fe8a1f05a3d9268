package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.marketfiles.command.DataMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backtests without {@code --source}. */
final class CachedHistoryTest {
    private static final long JANUARY_MS = 1_704_067_200_000L;

    @TempDir
    private Path folder;

    private String errors = "";
    private String output = "";

    private Path importCandles(String venue, String market, int stepHours) throws IOException {
        final Path file = Files.writeString(
                folder.resolve("BTCUSDT-" + stepHours + "h.csv"),
                IntStream.range(0, 70 * 24 / stepHours)
                        .mapToObj(i -> (JANUARY_MS + 3_600_000L * i * stepHours) + "," + (40_000 + i % 7 * 300)
                                + ",43000,39000," + (40_000 + (i + 1) % 7 * 300) + ",500.5")
                        .collect(Collectors.joining("\n", "timestamp,open,high,low,close,volume\n", "\n")));
        assertThat(DataMain.commandLine()
                        .setOut(new PrintWriter(new StringWriter()))
                        .execute(
                                "import",
                                file.toString(),
                                "--venue",
                                venue,
                                "--market",
                                market,
                                "--cache",
                                folder + "/cache"))
                .isZero();
        return file;
    }

    private int backtest(String options) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final List<String> words = new ArrayList<>(List.of(
                ((options.contains("--cell") ? "--json " : "--strategy momentum --json ") + options).split(" +")));
        if (!options.contains("--source")) {
            words.addAll(List.of("--cache", folder + "/cache"));
        }
        final int exitCode = BacktestMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words.toArray(String[]::new));
        output = out.toString();
        errors = err.toString();
        return exitCode;
    }

    private JsonNode result() throws IOException {
        return new ObjectMapper().readTree(output);
    }

    @Test
    void shouldGiveTheResultOfTheImportedFile() throws IOException {
        importCandles("binance", "spot", 4);
        final Path file = importCandles("binance", "spot", 1);
        final String period = " --from 2024-02-01 --to 2024-03-05";
        final int exitCode = backtest("--market spot --source " + file + period);
        final JsonNode expected = result();
        assertThat(backtest("--symbol btc/usdt" + period))
                .as(errors)
                .isEqualTo(exitCode)
                .isNotEqualTo(2);
        assertThat(errors).isEmpty();
        for (final String field : List.of("profit", "buyAndHoldPart", "days", "orders")) {
            assertThat(result().required(field)).isEqualTo(expected.required(field));
        }
    }

    @Test
    void shouldNameTheDownloadThatFillsAGap() throws IOException {
        importCandles("okx", "linear", 4);
        assertThat(backtest("--symbol BTCUSDT --from 2023-12-01")).isNotEqualTo(2);
        assertThat(errors)
                .contains(
                        "lockstep data download --venue okx --symbols BTCUSDT.usdm --interval 4h --from 2023-12-01 --to 2024-01-01",
                        "the cache lacks okx BTCUSDT.usdm funding");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --from 2024-01-01                               | use --symbol for the history cache
        --symbol ETHUSDT                                | has no data for ETHUSDT. Add it with lockstep data download
        --symbol BTCUSDT                                | from binance and okx: select the venue
        --symbol BTCUSDT --venue okx                    | use BTCUSDT.spot or BTCUSDT.usdm
        --symbol BTCUSDT.usdm --from 2025-01-01         | only okx BTCUSDT.usdm 1d candles for 2024-01-01 to 2024-03-11
        --symbol BTCUSDT.usdm --interval 1h             | no matching data
        --symbol BTCUSDT.usdm --zone Europe/Berlin      | apply to files
        """)
    void shouldExplainASelectionThatFails(String options, String message) throws IOException {
        importCandles("binance", "spot", 24);
        importCandles("okx", "spot", 24);
        importCandles("okx", "linear", 24);
        assertThat(backtest(options)).isEqualTo(2);
        assertThat(errors).contains(message);
    }

    @Test
    void shouldTradeTwoExchangesAndCountTheContractsOfACellFile() throws IOException {
        importCandles("okx", "linear", 4);
        importCandles("bybit", "linear", 4);
        Files.writeString(folder.resolve("cache/okx/linear/BTCUSDT/contract-size"), "0.01\n");
        final Path cell = Files.writeString(folder.resolve("cell.conf"), """
                cell {
                  instruments = [{ id = 0, venue = OKX_SWAP, symbol = BTC-USDT-SWAP }, { id = 1, venue = BYBIT_LINEAR, symbol = BTCUSDT }]
                  wide = { max-order = "100", max-order-notional = "100000", price-collar-ppm = 100000, max-position = "100"
                           max-orders = 50, window = 1s, stale-after = 9h, place-within = 1s }
                  shards = [{ id = 0, account = 0, instrument = 0, limits = ${cell.wide} }
                            { id = 1, account = 1, instrument = 1, limits = ${cell.wide} }]
                  strategies = [{ id = 1, name = pair, kind = perp-perp, shard = 0, other-shard = 1, start = true
                                  parameters = { targetLots = "20", enterPpm = -1000, makerForNs = 0s } }]
                }
                """);

        assertThat(backtest("--symbol okx:BTC/USDT:USDT,bybit:BTC/USDT:USDT --to 2024-01-04 --cell " + cell))
                .as(errors)
                .isZero();

        assertThat(result().get("tradeList").findValuesAsText("quantity")).containsExactly("20", "0.2");
        assertThat(result().get("tradeList").findValuesAsText("coins")).containsExactly("0.2", "0.2");
    }
}
