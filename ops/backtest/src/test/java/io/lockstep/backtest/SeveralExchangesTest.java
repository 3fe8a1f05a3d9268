package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The backtest command on files of several exchanges. */
final class SeveralExchangesTest {
    private static final long START_MS = 1_704_067_200_000L;
    private static final long HOUR_MS = 3_600_000;

    /** A pair that opens at once, and stays open. */
    private static final String PAIR =
            "--strategy perp-perp --param targetLots=1 --param enterPpm=-900000 --param leavePpm=-1000000 --param makerForNs=0s";

    @TempDir
    private Path folder;

    private String errors = "";

    private void write(String name, String header, Stream<String> rows) throws IOException {
        final Path file = folder.resolve("data").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, rows.collect(Collectors.joining("\n", header + "\n", "\n")));
    }

    /** Two days at a constant price. */
    private void candles(String exchange, String symbol, int price) throws IOException {
        write(
                exchange + "/futures/" + symbol + "-5m.csv",
                "timestamp,open,high,low,close,volume",
                IntStream.range(0, 576).mapToObj(i -> START_MS + i * 300_000L + ("," + price).repeat(4) + ",5000.001"));
    }

    private void funding(String exchange, String rate, int... hours) throws IOException {
        write(
                exchange + "/futures/ABCUSDT-fundingRate.csv",
                "calc_time,last_funding_rate",
                IntStream.of(hours).mapToObj(hour -> START_MS + hour * HOUR_MS + "," + rate));
    }

    private JsonNode run(int exitCode, String options) throws IOException {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int actual = BacktestMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(("--json --source " + folder.resolve("data") + " " + options).split(" "));
        errors = err.toString();
        assertThat(actual).as("%s %s", errors, out).isEqualTo(exitCode);
        return new ObjectMapper().readTree(out.toString());
    }

    private static double[] column(JsonNode result, String name) {
        return result.get("instruments").findValues(name).stream()
                .mapToDouble(JsonNode::asDouble)
                .toArray();
    }

    @ParameterizedTest
    @CsvSource({"binance, bybit", "binance, okx", "bybit, okx"})
    void shouldBookEachExchangesFeesAndFunding(String cheap, String dear) throws IOException {
        candles(cheap, "ABCUSDT", 1_000);
        candles(dear, "ABCUSDT", 1_010);
        funding(cheap, "0.0001", 8, 16, 24, 32, 40);
        funding(dear, "0.001", 8, 16, 17, 18, 20, 21, 24, 28, 32, 40); // the interval changes, and a row is missing

        final JsonNode result = run(0, PAIR + " --fees " + dear + "=10bp --capital " + dear + "=5000");

        assertThat(column(result, "fees")).containsExactly(new double[] {0.5, 1.01}, within(0.001));
        assertThat(column(result, "funding")).containsExactly(-0.5, 10.1);
        assertThat(result.get("capital").asInt()).isEqualTo(15_000);
    }

    @ParameterizedTest
    @CsvSource({
        "0 8 16 24 32 40, ''",
        "0 8 24 32 40, bybit:ABCUSDT was held across a funding time",
        "0 4 8 12 20 24 28 32 36 40 44, bybit:ABCUSDT was held across a funding time",
        "0 4 8 12 16 24 32 40, ''",
        "0, bybit:ABCUSDT was held across 5 funding times"
    })
    void shouldWarnOfEachMissingPayment(String hours, String warning) throws IOException {
        candles("binance", "ABCUSDT", 1_000);
        candles("bybit", "ABCUSDT", 1_000);
        funding("binance", "0.0001", 0, 8, 16, 24, 32, 40);
        funding(
                "bybit",
                "0.0001",
                Stream.of(hours.split(" ")).mapToInt(Integer::parseInt).toArray());
        final JsonNode result = run(0, PAIR);
        assertThat(result.get("warnings")).hasSize(warning.isEmpty() ? 0 : 1);
        assertThat(result.get("warnings").toString()).contains(warning);
    }

    @Test
    void shouldNeitherEarnTheGapBetweenTwoClosesNorCallItSlippage() throws IOException {
        candles("binance", "ABCUSDT", 1_000);
        write(
                "bybit/futures/ABCUSDT-5m.csv",
                "timestamp,open,high,low,close,volume",
                IntStream.range(0, 100)
                        .mapToObj(i ->
                                START_MS + i * 300_000L + ",1000,1010,990," + (i % 2 == 0 ? 1010 : 990) + ",5000.001"));
        final JsonNode result = run(
                0,
                "--strategy perp-perp --param targetLots=1 --param makerForNs=0s --fees 0bp --to 2024-01-01T08:00:00Z");
        assertThat(result.get("fillList").findValues("price"))
                .hasSizeGreaterThan(50)
                .allMatch(price -> Math.abs(price.asDouble() - 1_000) < 0.2);
        assertThat(result.get("hedgedPositions").get(0).get("slippagePart").asDouble())
                .isCloseTo(0, within(1e-4));
    }

    @Test
    void shouldNoteFeesThatExceedTheGrossProfit() throws IOException {
        candles("binance", "ABCUSDT", 1_000);
        candles("bybit", "ABCUSDT", 1_000);
        funding("bybit", "0.0001", 0, 8, 16, 24, 32, 40);
        assertThat(run(0, PAIR + " --fees 10bp").get("notes").toString()).contains("exceed the gross profit");
        assertThat(run(0, PAIR + " --fees 1bp").get("notes").toString()).doesNotContain("gross profit");
    }

    /** Both instruments' candles form one step, although a mark price stands between them. */
    @Test
    void shouldReadRatesAndMarksBesideTheCandlesOfOneTable() throws IOException {
        write(
                "futures/all.csv",
                "exchange,symbol,timestamp,open,high,low,close,volume,mark_price,funding_rate,bid",
                IntStream.range(0, 60)
                        .mapToObj(i -> (i % 2 == 0 ? "binance" : "bybit") + ",ABCUSDT," + (START_MS + i / 2 * HOUR_MS)
                                + ",1000,1000,1000,1000,5000.001,1000," + i % 2 + "e-3,999"));
        final JsonNode result = run(0, PAIR);
        assertThat(column(result, "funding")).containsExactly(0, 3);
        assertThat(result.get("warnings")).isEmpty();
        assertThat(result.get("notes").toString()).contains("that are not used: bid");
    }

    @Test
    void shouldCountTheContractsOfATickStrategyAsACellDoes() throws IOException {
        candles("binance", "ABCUSDT", 1_000);
        write(
                "okx/futures/ABC-USDT-SWAP.csv",
                "ts,open,high,low,close,vol,vol_ccy,vol_quote",
                IntStream.range(0, 576)
                        .mapToObj(i -> START_MS + i * 300_000L + ",1000".repeat(4) + ",50000.01,5000.001,5000001"));
        final JsonNode result = run(0, PAIR + " --symbol okx:ABC/USDT:USDT,binance:ABC/USDT:USDT --param slices=1");
        assertThat(result.get("fillList").findValues("coins"))
                .extracting(JsonNode::asDouble)
                .containsExactly(0.1, 0.1);
    }

    @Test
    void shouldTellStrategiesTheIntervalOfTheData() throws IOException {
        candles("bybit", "ABCUSDT", 1_000);
        funding("bybit", "0.001", 0, 4, 8, 12, 16, 20, 24, 25, 26, 28, 29, 32, 40, 48);
        final PastMarket market = Sources.open(List.of(folder.toString()), List.of());
        final Map<Long, Long> changes = new TreeMap<>();
        final Strategy watcher = new Strategy() {
            @Override
            public void onMark(Shard shard) {
                changes.putIfAbsent(
                        TimeUnit.NANOSECONDS.toHours(shard.instrument().fundingIntervalNs()),
                        (shard.book().markedNs() / 1_000_000 - START_MS) / HOUR_MS);
            }
        };
        final Plan plan = new Plan(
                PlainCell.of(market.instruments(), "s", "s", 1, market.pauseNs()),
                Map.of(),
                (_, _) -> watcher,
                new Fees(0, 0, 0, 0),
                Latency.Bounds.NONE,
                Map.of("USDT", 1L));

        Backtest.play(market, List.of(plan), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {});

        assertThat(changes).as("the first hour of each interval").isEqualTo(Map.of(4L, 4L, 1L, 25L, 8L, 48L));
    }

    @ParameterizedTest
    @CsvSource({
        "'', ABC/USDT:USDT, ABCUSDT.usdm ABCUSDT.linear ABC-USDT-SWAP.okx",
        "'', ABCUSDT.usdm, ABCUSDT.usdm",
        "'', ABCUSDT.linear, ABCUSDT.linear",
        "'', ABC-USDT-SWAP.okx, ABC-USDT-SWAP.okx",
        "'', bybit:abcusdt, ABCUSDT.linear",
        "okx, ABCUSDT.usdm, ABCUSDT.usdm",
        "okx, okx:ABC/USDT:USDT, ABC-USDT-SWAP.okx"
    })
    void shouldSelectByNameAndKeepTheNamesOfOneExchange(String source, String symbol, String expected)
            throws IOException {
        for (final String exchange : VenueRegistry.names()) {
            candles(exchange, "ABCUSDT", 1_000);
        }

        assertThat(Sources.open(List.of(folder + "/data/" + source), List.of(symbol))
                        .instruments())
                .extracting(each -> VenueRegistry.instrumentName(each.venue(), each.symbol()))
                .containsExactly(expected.split(" "));
    }

    @Test
    void shouldReportWhatItCannotSeparateOrUse() throws IOException {
        candles("binance", "ABCUSDT", 1_000);
        funding("bybit", "0.001", 8, 16);

        assertThat(run(1, "--strategy momentum --fees okx=1bp").get("warnings").toString())
                .contains("bybit:ABCUSDT.perp are not used");
        assertThat(errors).contains("settings for okx have no effect");
        run(2, "--strategy momentum --symbol binance:ABCUSDT,okx:ABCUSDT");
        assertThat(errors).contains("no data for okx:ABCUSDT: use one of binance:ABCUSDT.perp");
        candles("kraken", "ABCUSDT", 1_010);
        run(2, PAIR);
        assertThat(errors).contains("both binance:ABCUSDT.perp and kraken:ABCUSDT.perp");
    }

    @Test
    void shouldWarnWhenPricesWithoutAnExchangeJoinAnother() throws IOException {
        candles("bybit", "ABCUSDT", 1_000);
        candles("mine", "ABCUSDT", 1_010);

        assertThat(Sources.open(List.of(folder.toString()), List.of()).warnings())
                .singleElement()
                .asString()
                .contains("merged with those of bybit");
    }

    @Test
    void shouldUseTheExchangesAndMarginOfACellFile() throws IOException {
        candles("bybit", "ABCUSDT", 1_000);
        candles("okx", "ABCUSDT", 1_010);
        final Path cell = Files.writeString(folder.resolve("cell.conf"), """
                cell {
                  instruments = [{ id = 4, venue = BYBIT_LINEAR, symbol = ABCUSDT }, { id = 7, venue = OKX_SWAP, symbol = ABC-USDT-SWAP }]
                  wide = { max-order = "1000", max-order-notional = "100000", price-collar-ppm = 100000, max-position = "1000"
                           max-orders = 50, window = 1s, stale-after = 2h, place-within = 1s }
                  shards = [{ id = 2, account = 3, instrument = 4, limits = ${cell.wide}, margin = isolated, leverage = 3 }
                            { id = 5, account = 1, instrument = 7, limits = ${cell.wide}, margin = cross, leverage = 5 }]
                  strategies = [{ id = 1, name = pair, kind = perp-perp, shard = 2, other-shard = 5, start = true
                                  parameters = { targetLots = "1", makerForNs = 0s } }]
                }
                """);

        final JsonNode result = run(0, "--cell " + cell + " --leverage okx=2");

        assertThat(result.get("tradeList").findValuesAsText("leverage")).containsExactly("3", "2");
        assertThat(result.get("warnings").toString()).contains("read as ABC instead of contracts");
    }

    /**
     * There are no real prices of these perpetuals, so Binance's hourly spot candles of 2021 stand in for both. The rates' times are
     * in UTC+3.
     */
    @ParameterizedTest
    @ValueSource(strings = {"BTC", "ETH"})
    void shouldBookTheSumOfRealRates(String coin) throws IOException {
        final Path candles = TestData.file("candles/spot/" + coin + "USDT-1h.csv.gz");
        final List<Path> rates = Stream.of("binance_2020", "bybit_2021")
                .map(each -> TestData.file(
                        "recordings/funding/" + coin + "-USDT_" + each + "-01-01_2024-01-01_funding_history.csv"))
                .toList();
        final List<String> exchanges = List.of("binance", "bybit");
        for (final String exchange : exchanges) {
            Files.copy(
                    candles,
                    Files.createDirectories(folder.resolve("data/" + exchange + "/futures"))
                            .resolve(coin + "USDT-1h.csv.gz"));
        }

        final JsonNode result =
                run(0, rates.getFirst() + " " + rates.getLast() + " --zone +03:00 --capital 1000000 " + PAIR);

        final NavigableMap<Instant, BigDecimal> closes = new TreeMap<>();
        try (InputStream in = new GZIPInputStream(Files.newInputStream(candles))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .map(line -> line.split(",", -1))
                    .forEach(row ->
                            closes.put(Instant.ofEpochMilli(Long.parseLong(row[0]) + HOUR_MS), new BigDecimal(row[4])));
        }
        for (int leg = 0; leg < 2; leg++) {
            final double expected = sum(rates.get(leg), closes, positions(result, exchanges.get(leg)));
            System.out.println(coin + " funding at " + exchanges.get(leg) + ": " + column(result, "funding")[leg]
                    + ", sum " + expected);
            assertThat(Math.abs(expected)).isGreaterThan(100);
            assertThat(column(result, "funding")[leg]).isCloseTo(expected, within(0.01));
        }
    }

    private static NavigableMap<Instant, BigDecimal> positions(JsonNode result, String exchange) {
        final NavigableMap<Instant, BigDecimal> positions = new TreeMap<>(Map.of(Instant.MIN, BigDecimal.ZERO));
        for (final JsonNode fill : result.get("fillList")) {
            if (fill.get("exchange").asText().equals(exchange)) {
                positions.put(
                        Instant.parse(fill.get("time").asText()),
                        fill.get("position").decimalValue());
            }
        }
        return positions;
    }

    private static double sum(
            Path rates, NavigableMap<Instant, BigDecimal> closes, NavigableMap<Instant, BigDecimal> positions)
            throws IOException {
        BigDecimal sum = BigDecimal.ZERO;
        for (final String line : Files.readAllLines(rates).stream().skip(1).toList()) {
            final String[] row = line.split(",", -1);
            final Instant time = Instant.parse(row[1].replace(' ', 'T') + "+03:00");
            if (time.isAfter(closes.firstKey())
                    && time.isBefore(closes.lastKey().plusSeconds(1))) {
                sum = sum.subtract(new BigDecimal(row[2])
                        .multiply(closes.floorEntry(time).getValue())
                        .multiply(positions.floorEntry(time).getValue()));
            }
        }
        return sum.doubleValue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ABCUSDT", "LONGCOINNAMEUSDT"})
    void shouldNameTheExchangesInAnAlignedTable(String symbol) throws IOException {
        candles("binance", symbol, 1_000);
        candles("bybit", symbol, 1_010);
        final StringWriter out = new StringWriter();
        BacktestMain.commandLine()
                .setOut(new PrintWriter(out))
                .execute(("--source " + folder.resolve("data") + " " + PAIR).split(" "));

        final List<String> table = out.toString()
                .lines()
                .dropWhile(line -> !line.startsWith("instrument "))
                .limit(3)
                .toList();
        assertThat(table)
                .as(out.toString())
                .hasSize(3)
                .allMatch(line -> line.length() == table.getFirst().length());
        assertThat(table.get(1)).startsWith("binance:" + symbol + " perpetual ");
        assertThat(table.get(2)).startsWith("bybit:" + symbol + " perpetual ");
    }
}
