package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Eight hedged coins of 3,500 USDT each, long at one exchange and short at another. Each has 10,000 USDT at leverage 3. */
final class HedgeCrashTest {
    private static final long START_MS = 1_704_067_200_000L;
    private static final int CANDLES = 288;
    private static final List<String> COINS = List.of("AAA", "BBB", "CCC", "DDD", "EEE", "FFF", "GGG", "HHH");

    /** Its instruments are the two legs of each coin in turn. */
    private static final String STRATEGY = """
            import io.lockstep.strategyapi.*;
            import java.time.Duration;

            public final class Carry implements PortfolioStrategy {
                private final Portfolio portfolio;
                private final Variable opened;

                public Carry(Portfolio portfolio) {
                    this.portfolio = portfolio;
                    opened = portfolio.variable("opened", 0);
                }

                @Override
                public void onQuote(Instrument quoted) {
                    var legs = portfolio.instruments();
                    for (int i = 0; i < legs.size() && opened.get() == 0; i += 2) {
                        legs.get(i).targetHedged(legs.get(i + 1), 3_500 / legs.get(i).price()).slices(1).makerFor(Duration.ZERO);
                    }
                    opened.set(1);
                }
            }
            """;

    @TempDir
    private Path folder;

    private String summary = "";

    @Test
    void shouldReportThatTheGuardClosedEveryCoin() throws IOException {
        write(CANDLES, candle -> 1 - 0.02 * Math.clamp(candle - 10, 0, 25));

        final JsonNode result = run(COINS, "");

        assertThat(summary)
                .contains("guard closed 8 hedged trades (AAA, BBB, CCC, DDD, EEE, FFF, GGG, HHH) before a liquidation");
        assertThat(result.get("liquidations").asInt()).isZero();
        assertThat(result.get("hedgedTradeList").findValuesAsText("guarded"))
                .hasSize(8)
                .doesNotContain("");
        assertThat(result.get("profit").asDouble()).isBetween(-100.0, 0.0);
    }

    @Test
    void shouldReportALiquidationBetweenTwoCloses() throws IOException {
        write(CANDLES, candle -> candle < 20 ? 1 : 0.5);

        final JsonNode result = run(COINS, "");

        assertThat(summary)
                .contains("WARNING the guard could not prevent the liquidation of 8 hedged trades")
                .contains("It had not acted, because that trade was still safe at 2024-01-01 01:40")
                .contains("is not that of a live cell");
        assertThat(result.get("hedgedTradeList").findValuesAsText("guarded")).containsOnly("");
        assertThat(result.get("hedgedTradeList").findValuesAsText("liquidated"))
                .hasSize(8)
                .doesNotContain("");
    }

    @Test
    void shouldValueALegWhoseCandlesEndEarlyByItsPartner() throws IOException {
        write(20, candle -> candle < 30 ? 1 : 1.1);
        for (final String coin : COINS) { // its funding rates go on
            Files.write(
                    folder.resolve("data/bybit/futures/" + coin + "USDT-fundingRate.csv"),
                    Stream.concat(
                                    Stream.of("calc_time,last_funding_rate"),
                                    IntStream.range(0, 4).mapToObj(i -> START_MS + i * 28_800_000L + ",0.00001"))
                            .toList());
        }

        final JsonNode result = run(COINS, "");

        assertThat(result.get("profit").asDouble())
                .isCloseTo(-result.get("fees").asDouble(), within(10.0));
        assertThat(summary)
                .contains("is valued at an estimate from the other leg")
                .contains("guard closed no trade, and no leg was liquidated");
    }

    /** The data has one exchange, whose candles also stand for the other. On 10 October 2025, APE fell by 62% within five minutes. */
    @Test
    void shouldReportTheLiquidationsOfARealCrash() throws IOException {
        final Path real = TestData.file("candles-5m/futures-5m-crash/bybit/futures");
        for (final String exchange : List.of("binance", "bybit")) {
            final Path copy = Files.createDirectories(folder.resolve("data/" + exchange + "/futures"));
            try (Stream<Path> files = Files.list(real)) {
                for (final Path file : files.toList()) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
        }

        final JsonNode result = run(
                List.of("AAVE", "ADA", "APE", "AVAX", "BNB", "BTC", "ETH", "SOL"),
                " --from 2025-10-09 --to 2025-10-12");

        assertThat(result.get("liquidations").asInt()).isEqualTo(8);
        assertThat(summary)
                .contains(
                        "could not prevent the liquidation of 8 hedged trades (AAVE, ADA, APE, AVAX, BNB, BTC, ETH, SOL)")
                .contains("still safe at 2025-10-10 21:15");
    }

    /** @param factors each candle's close, as a multiple of the first price */
    private void write(int bybitCandles, IntToDoubleFunction factors) throws IOException {
        for (final String exchange : List.of("binance", "bybit")) {
            final Path data = Files.createDirectories(folder.resolve("data/" + exchange + "/futures"));
            for (final String coin : COINS) {
                final double price = 100 + 10 * COINS.indexOf(coin) + 0.01;
                final List<String> rows = new ArrayList<>(List.of("timestamp,open,high,low,close,volume"));
                for (int i = 0; i < (exchange.equals("bybit") ? bybitCandles : CANDLES); i++) {
                    final double open = price * factors.applyAsDouble(i - 1);
                    final double close = price * factors.applyAsDouble(i);
                    rows.add(String.format(
                            Locale.ROOT,
                            "%d,%.2f,%.2f,%.2f,%.2f,50000.001",
                            START_MS + i * 300_000L,
                            open,
                            Math.max(open, close),
                            Math.min(open, close),
                            close));
                }
                Files.write(data.resolve(coin + "USDT-5m.csv"), rows);
            }
        }
    }

    private JsonNode run(List<String> coins, String options) throws IOException {
        final String symbols = coins.stream()
                .map("binance:%s/USDT:USDT,bybit:%<s/USDT:USDT"::formatted)
                .collect(Collectors.joining(","));
        final Path jar = JarBuilder.build("Carry", STRATEGY, folder);
        final StringWriter text = new StringWriter();
        BacktestMain.commandLine()
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(("--strategy " + jar + " --symbol " + symbols + " --source " + folder.resolve("data")
                                + " --capital 10000 --leverage 3 --report " + folder.resolve("report") + options)
                        .split(" "));
        summary = text.toString().replaceAll("\\s+", " ");
        assertThat(folder.resolve("report/result.json")).as(summary).exists();
        return new ObjectMapper().readTree(folder.resolve("report/result.json").toFile());
    }
}
