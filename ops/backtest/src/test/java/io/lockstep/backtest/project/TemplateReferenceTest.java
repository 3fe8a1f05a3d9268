package io.lockstep.backtest.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.backtest.BacktestMain;
import io.lockstep.backtest.TestData;
import io.lockstep.backtest.project.ReferenceStrategies.Fill;
import io.lockstep.marketfiles.command.DataMain;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Compares every fill of each template on eleven months of real hourly candles with an independent calculation. */
@Tag("slow")
final class TemplateReferenceTest {
    private static final List<String> COINS = Stream.of("ADA", "BNB", "BTC", "DOGE", "ETH", "LINK", "LTC", "SOL", "XRP")
            .map(coin -> coin + "USDT")
            .toList();

    /** The reference pays no spread and does not round to ticks and lots; the effect on equity adds up. */
    private static final double PRICE_TOLERANCE = 0.0005;

    private static final double QUANTITY_TOLERANCE = 0.01;

    /** The default. Much more would exceed the volume of some candles. */
    private static final double CAPITAL = 10_000;

    private Path data;

    @TempDir
    private Path folder;

    @BeforeEach
    void requireData() {
        data = TestData.file("candles/spot");
    }

    @Test
    void shouldAgreeOnEmaRsi() throws IOException {
        compare(
                backtest(Template.EMA_RSI, COINS, "--market=spot"),
                new ReferenceStrategies(data, COINS, CAPITAL).emaRsi());
    }

    @Test
    void shouldAgreeOnPairs() throws IOException {
        // The large capital makes the coarse lots of the perpetuals negligible.
        final List<String> legs = List.of("ETHUSDT", "BTCUSDT");
        compare(
                backtest(Template.PAIRS, legs, "--market=linear", "--capital=1000000"),
                new ReferenceStrategies(data, legs, 1e6).pairs());
    }

    @Test
    void shouldAgreeOnRotation() throws IOException {
        compare(
                backtest(Template.ROTATION, COINS, "--market=spot"),
                new ReferenceStrategies(data, COINS, CAPITAL).rotation());
    }

    @Test
    void shouldAgreeOnGrid() throws IOException {
        final List<String> coin = List.of("BTCUSDT");
        compare(
                backtest(Template.GRID, coin, "--set=amount=1000"),
                new ReferenceStrategies(data, coin, CAPITAL).grid());
    }

    /** The rotation needs 31 days, which begin two monthly files before this start. */
    @Test
    void shouldWarmUpFromTheCacheAsFromFiles() throws IOException {
        final String cache = "--cache=" + folder.resolve("cache");
        final List<String> coins = COINS.subList(0, 4);
        for (final String coin : coins) {
            assertThat(DataMain.commandLine()
                            .execute(
                                    "import",
                                    "--venue=binance",
                                    cache,
                                    data.resolve(coin + "-1h.csv.gz").toString()))
                    .isZero();
        }
        final List<Fill> expected = backtest(Template.ROTATION, coins, "--from=2021-03-01T12:00", "--to=2021-07-01");
        compare(backtest(Template.ROTATION, coins, cache, "--from=2021-03-01T12:00", "--to=2021-07-01"), expected);
        assertThat(expected.getFirst().hour()).isLessThan(60 * 24);
    }

    private List<Fill> backtest(Template template, List<String> symbols, String... options) throws IOException {
        final Path project = Files.createTempDirectory(folder, "project");
        Project.named("example", template).write(project);
        final Path jar = project.resolve("example.jar");
        JarBuilder.compile(project.resolve("src/main/java"), project.resolve("classes"), List.of());
        JarBuilder.pack(project.resolve("classes"), jar);
        final List<String> words = new ArrayList<>(
                List.of("--strategy=" + jar, "--symbol=" + String.join(",", symbols), "--fees=0bp", "--json"));
        words.addAll(List.of(options));
        if (!options[0].startsWith("--cache")) {
            symbols.forEach(symbol -> words.add("--source=" + data.resolve(symbol + "-1h.csv.gz")));
        }
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int exitCode = new CommandLine(new BacktestMain())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words.toArray(String[]::new));
        assertThat(exitCode).as(err + "\n" + out).isZero();
        final List<Fill> fills = new ArrayList<>();
        for (final JsonNode fill : new ObjectMapper().readTree(out.toString()).required("fillList")) {
            // A fill is at the end of its candle, or a few milliseconds later.
            final long ms =
                    Instant.parse(fill.get("time").asText()).toEpochMilli() - ReferenceStrategies.START_MS - 60_000;
            fills.add(new Fill(
                    (int) (ms / ReferenceStrategies.HOUR_MS),
                    fill.get("symbol").asText(),
                    (fill.get("side").asText().equals("buy") ? 1 : -1)
                            * fill.get("quantity").asDouble(),
                    fill.get("price").asDouble()));
        }
        return fills;
    }

    private static void compare(List<Fill> actualFills, List<Fill> expectedFills) {
        final Comparator<Fill> order = Comparator.comparingInt(Fill::hour)
                .thenComparing(Fill::symbol)
                .thenComparing(fill -> fill.quantity() > 0)
                .thenComparingDouble(Fill::price);
        final List<Fill> actual = actualFills.stream().sorted(order).toList();
        final List<Fill> expected = expectedFills.stream().sorted(order).toList();
        for (int i = 0; i < Math.min(actual.size(), expected.size()); i++) {
            final Fill is = actual.get(i);
            final Fill should = expected.get(i);
            assertThat(is.hour() == should.hour()
                            && is.symbol().equals(should.symbol())
                            && Math.abs(is.price() / should.price() - 1) < PRICE_TOLERANCE
                            && Math.abs(is.quantity() / should.quantity() - 1) < QUANTITY_TOLERANCE)
                    .as("fill %d of %d is %s, but should be %s", i, expected.size(), is, should)
                    .isTrue();
        }
        assertThat(actual.size()).isEqualTo(expected.size()).isGreaterThan(30);
    }
}
