package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.backtest.BacktestMain;
import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.InitMain;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The included pairs with the parameters and the stake of {@code init}, at a constant price. */
final class FundingPairsTest {
    private static final long START_SECONDS =
            Instant.parse("2022-01-01T00:00:00Z").getEpochSecond();
    private static final long PAYMENT_SECONDS = 8 * 3_600;
    private static final int TWO_YEARS = 3 * 730;
    private static final double STAKE = 5_000;
    private static final double BP = 1e-4;

    @TempDir
    private Path folder;

    private void write(String market, int payments, IntToDoubleFunction rates) throws IOException {
        final StringBuilder text = new StringBuilder("timestamp,open,high,low,close,volume,funding_rate\n");
        for (int i = 0; i < payments; i++) {
            text.append(START_SECONDS + i * PAYMENT_SECONDS).append(",2000.01,2000.02,2000,2000.01,5000.001,");
            text.append(rates.applyAsDouble(i)).append('\n');
        }
        Files.writeString(
                Files.createDirectories(folder.resolve("market/" + market)).resolve("ETHUSDT.csv"), text);
    }

    /** The file's times are in UTC+3. */
    private static IntToDoubleFunction realRates(String coin, String exchange) throws IOException {
        final Path files = Path.of(System.getenv().getOrDefault("LOCKSTEP_DATA", ""), "recordings/funding");
        assumeTrue(Files.exists(files), "needs recordings/funding in LOCKSTEP_DATA");
        final Map<Long, Double> rates = new HashMap<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(files, coin + "-USDT_" + exchange + "_*");
                Stream<String> lines = Files.lines(found.iterator().next())) {
            lines.skip(1).map(line -> line.split(",", -1)).forEach(row -> {
                final Instant time = Instant.parse(row[1].substring(0, 13).replace(' ', 'T') + ":00:00+03:00");
                rates.put(time.getEpochSecond(), Double.parseDouble(row[2]));
            });
        }
        return i -> rates.getOrDefault(START_SECONDS + i * PAYMENT_SECONDS, 0.0);
    }

    private JsonNode backtest(String kind, String... options) throws IOException {
        if (!Files.exists(folder.resolve("lockstep.conf"))) {
            final String markets =
                    kind.equals("perp-perp") ? "binance,bybit --pairs ETH/USDT:USDT" : "binance --pairs ETH/USDT";
            Cli.run(new InitMain(), (folder + " --strategy " + kind + " --exchange " + markets).split(" "))
                    .expect(0);
        }
        final String[] arguments = Stream.concat(
                        Stream.of("--deployment", folder.toString(), "--source", folder + "/market", "--json"),
                        Stream.of(options))
                .toArray(String[]::new);
        final String json = Cli.run(new BacktestMain(), arguments).output();
        return new ObjectMapper().readTree(json.substring(json.indexOf('{')));
    }

    @ParameterizedTest
    @ValueSource(strings = {"BTC", "ETH"})
    void shouldEarnNearlyAsMuchAsHoldingSpotAgainstThePerpetual(String coin) throws IOException {
        write("binance/spot", TWO_YEARS, _ -> 0);
        write("binance/futures", TWO_YEARS, realRates(coin, "binance"));
        final double held = backtest("spot-perp", "--param", "enterPpm=-1000000", "--param", "leavePpm=-1000000")
                .get("profit")
                .asDouble();
        assertThat(held).isGreaterThan(0.05 * STAKE);
        assertThat(backtest("spot-perp").get("profit").asDouble()).isGreaterThan(0.8 * held);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BTC", "ETH"})
    void shouldNotTradeTheNoiseBetweenTwoExchanges(String coin) throws IOException {
        write("binance/futures", TWO_YEARS, realRates(coin, "binance"));
        write("bybit/futures", TWO_YEARS, realRates(coin, "bybit"));
        assertThat(backtest("perp-perp").get("profit").asDouble()).isGreaterThan(-0.005 * STAKE);
    }

    @Test
    void shouldOpenOnALastingDifferenceAndKeepItThroughAShortReversal() throws IOException {
        write("binance/futures", 150, _ -> BP);
        write("bybit/futures", 150, i -> i >= 120 && i < 126 ? -5 * BP : 2 * BP);
        final JsonNode result = backtest("perp-perp");
        assertThat(result.get("tradeList").findValuesAsText("exitType")).containsExactly("open", "open");
        assertThat(result.get("fillList").get(0).get("time").asText()).isBetween("2022-01-07", "2022-01-11");
    }

    @Test
    void shouldLeaveOnceTheExpectedLossExceedsARoundTrip() throws IOException {
        write("binance/spot", 150, _ -> 0);
        write("binance/futures", 150, i -> i < 60 ? BP : -BP);
        final JsonNode fills = backtest("spot-perp").get("fillList");
        assertThat(fills.get(0).get("time").asText()).startsWith("2022-01-01");
        // The average reaches -0.33 bp, which is 30 bp in 30 days, about 15 days after the change.
        assertThat(fills.get(fills.size() - 1).get("time").asText()).isBetween("2022-02-03", "2022-02-08");
    }

    @Test
    void shouldLogOnlyTheRealObstacleOfABlockedPair() throws IOException {
        write("binance/futures", 30, _ -> BP);
        write("bybit/futures", 30, _ -> 20 * BP);
        assertThat(backtest("perp-perp", "--param", "pauseAtPpm=900000", "--param", "targetLots=10")
                        .get("log")
                        .toString())
                .contains("closer to liquidation")
                .doesNotContain("stale");
    }

    @Test
    void shouldExplainWhyItNeverOpens() throws IOException {
        write("binance/futures", 90, _ -> BP);
        write("bybit/futures", 90, i -> i == 45 ? 10 * BP : BP);
        assertThat(backtest("perp-perp").get("whyNot").toString()).contains("edgePpm was between", "had to reach");
    }
}
