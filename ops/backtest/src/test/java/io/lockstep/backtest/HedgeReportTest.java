package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HedgeReportTest {
    private static final long START_MS = 1_704_067_200_000L;

    @TempDir
    private Path folder;

    @Test
    void shouldReportBothLegsAsOneTrade() throws IOException {
        for (final String exchange : List.of("binance", "okx")) {
            write(
                    exchange + "/futures/ABCUSDT-5m.csv",
                    "timestamp,open,high,low,close,volume",
                    1_152,
                    i -> START_MS + i * 300_000L + ("," + (1_000 + i / 12) + ".01").repeat(4) + ",5000.001");
            write(
                    exchange + "/futures/ABCUSDT-fundingRate.csv",
                    "calc_time,last_funding_rate",
                    12,
                    i -> START_MS
                            + i * 28_800_000L
                            + (exchange.equals("okx") && (i < 4 || i > 7) ? ",0.003" : ",0.0001"));
        }
        final JsonNode result = run(
                "--strategy perp-perp --param targetLots=1 --param makerForNs=0s --param enterPpm=2000 --param leavePpm=1000 --leverage 2");

        final JsonNode sums = result.at("/hedgedPositions/0");
        assertThat(result.get("hedgedTradeList").findValuesAsText("coins")).containsExactly("1", "1");
        assertThat(result.at("/hedgedTradeList/1/exit").asText()).isEmpty();
        assertThat(result.at("/hedgedTradeList/1/secondFundingRate").asDouble()).isCloseTo(0.003, within(1e-4));
        assertThat(result.get("winRate").asDouble()).isEqualTo(0.5);
        assertThat(sums.get("winRate").asDouble()).isEqualTo(1);
        assertThat(sums.get("liquidationDistancePart").asDouble()).isPositive();
        for (final String field : List.of("profit", "fees", "funding")) {
            assertThat(sums.get(field)).as(field).isEqualTo(result.get(field));
        }
        assertThat(folder.resolve("report/report.html")).content().contains("Hedged trades");
    }

    /** The price falls through the maker's bid once, and stays there. */
    @Test
    void shouldMarkFillsOutWithinTheData() throws IOException {
        write(
                "ABCUSDT-quotes.csv",
                "timestamp,bid_price,bid_amount,ask_price,ask_amount",
                300,
                i -> START_MS + i * 100L + (i < 50 ? ",999.99,5.001,1000.01,5.001" : ",998.99,5.001,999.01,5.001"));
        final JsonNode result = run("--strategy market-maker");

        final double expected = 999 / result.at("/fillList/0/price").asDouble() - 1;
        assertThat(result.get("markOuts").findValuesAsText("seconds")).containsExactly("1", "10");
        assertThat(result.at("/markOuts/1/markOutPart").asDouble()).isNegative().isCloseTo(expected, within(1e-9));
    }

    private void write(String name, String header, int rows, IntFunction<String> row) throws IOException {
        final Path file = folder.resolve("data").resolve(name);
        Files.createDirectories(file.getParent());
        Files.write(
                file,
                Stream.concat(Stream.of(header), IntStream.range(0, rows).mapToObj(row))
                        .toList());
    }

    private JsonNode run(String options) throws IOException {
        final StringWriter text = new StringWriter();
        final int exitCode = BacktestMain.commandLine()
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(
                        ("--source " + folder.resolve("data") + " --report " + folder.resolve("report") + " " + options)
                                .split(" "));
        assertThat(exitCode).as("%s", text).isZero();
        return new ObjectMapper().readTree(folder.resolve("report/result.json").toFile());
    }
}
