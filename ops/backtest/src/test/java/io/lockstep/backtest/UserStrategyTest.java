package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command with a user's jar, on ten days of hourly candles. */
@Tag("slow")
final class UserStrategyTest {
    private static final String IMPORTS = """
        package strategies;
        import io.lockstep.statemachine.engine.order.*;
        import io.lockstep.statemachine.engine.strategy.*;
        """;

    /** Buys its first leg and sells its second, once. */
    private static final String SPREAD = """
        public final class Spread implements Strategy {
            final StrategyContext c; final Bars second; final Variable done;
            public Spread(StrategyContext c) {
                this.c = c; second = c.bars(c.otherShard(), c.parameter("barNs", "1 h")); done = c.variable(0);
            }
            public void onBar(Bars bars) {
                if (done.get() == 0) {
                    done.set(1);
                    c.buy(c.lotsWorth(3000_00000000L, c.shard().book().askTicks())).market();
                    c.submit(c.otherShard(), Side.SELL, c.otherShard().instrument().quantityStepLots() * 100).market();
                }
            }
        }
        """;

    /** Buys as soon as its EMA of 48 hours is ready. */
    private static final String SLOW = """
        public final class Slow implements Strategy {
            final StrategyContext c; final Bars bars; final Ema ema;
            public Slow(StrategyContext c) { this.c = c; bars = c.bars("1 h"); ema = c.ema(48); }
            public void onBar(Bars bar) {
                ema.add(bar.closeTicks());
                if (ema.isFull() && c.holding().lots() == 0) {
                    c.because("=1+shard", c.shard().shardId(), 0);
                    c.buy(c.lotsWorth(3000_00000000L, bar.closeTicks())).market();
                }
            }
        }
        """;

    private static final String CELL = """
        cell {
          instruments = [{ id = 4, venue = BINANCE_USDM, symbol = BTCUSDT }, { id = 7, venue = BINANCE_USDM, symbol = ETHUSDT }]
          wide = { max-order = "1000", max-order-notional = "100000", price-collar-ppm = 100000, max-position = "1000"
                   max-orders = 50, window = 1s, stale-after = 2h, place-within = 1s }
          shards = [{ id = 2, account = 0, instrument = 4, limits = ${cell.wide} }
                    { id = 5, account = 0, instrument = 7, limits = ${cell.wide} }]
          strategies = [{ id = 1, name = mine, kind = spread, shard = 5, other-shard = 2, parameters = {}, start = true }]
        }
        """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path folder;

    private String output = "";

    @BeforeAll
    static void writeJarAndCandles() throws IOException {
        final Path sources = Files.createDirectories(folder.resolve("src"));
        Files.writeString(sources.resolve("Spread.java"), IMPORTS + SPREAD);
        Files.writeString(sources.resolve("Slow.java"), IMPORTS + SLOW);
        JarBuilder.compile(sources, folder.resolve("classes"), List.of());
        JarBuilder.pack(folder.resolve("classes"), folder.resolve("own.jar"));
        final Path data = Files.createDirectories(folder.resolve("data"));
        for (final String symbol : List.of("BTCUSDT", "ETHUSDT", "LTCUSDT")) {
            final StringBuilder rows = new StringBuilder("date,open,high,low,close,volume\n");
            for (int hour = 0; hour < 240; hour++) {
                final int open = 2000 + hour;
                rows.append(Instant.parse("2024-01-01T00:00:00Z").plusSeconds(3600L * hour))
                        .append(",%d,%d,%d,%d,5000\n".formatted(open, open + 2, open - 1, open + 1));
            }
            Files.writeString(data.resolve(symbol + "-1h.csv"), rows);
        }
    }

    /** @param options separated by spaces; DIR stands for the test's folder */
    private int backtest(String options) {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        final int code = BacktestMain.commandLine()
                .setOut(out)
                .setErr(out)
                .execute(("--json --source DIR/data " + options)
                        .replace("DIR", folder.toString())
                        .split(" "));
        output = text.toString();
        return code;
    }

    private int withCell(String cell, String options) throws IOException {
        Files.writeString(folder.resolve("cell.conf"), cell);
        return backtest(("--cell DIR/cell.conf " + options).strip());
    }

    /** Such as "BTCUSDT long". */
    private List<String> trades() {
        return Pattern.compile("\"symbol\":\"(\\w+)\",\"side\":\"(long|short)\"")
                .matcher(output)
                .results()
                .map(match -> match.group(1) + " " + match.group(2))
                .toList();
    }

    @Test
    void shouldRunACellWithTheStrategiesOfAJarOrAFolder() throws IOException {
        for (final String jar : List.of("DIR/own.jar", "DIR")) {
            assertThat(withCell(CELL, "--strategy " + jar)).as(output).isZero();
            assertThat(trades()).containsExactlyInAnyOrder("ETHUSDT long", "BTCUSDT short");
        }
    }

    @Test
    void shouldExplainACellThatDoesNotFit() throws IOException {
        assertThat(withCell(CELL, "")).isEqualTo(2);
        assertThat(output).contains("kind spread", "add --strategy FILE.jar");
        assertThat(withCell(CELL.replace("= spread", "= sprad"), "--strategy DIR/own.jar"))
                .isEqualTo(2);
        assertThat(output).contains("kind sprad", "contains only slow, spread");
        assertThat(withCell(CELL.replace("other-shard = 2,", ""), "--strategy DIR/own.jar"))
                .isEqualTo(2);
        assertThat(output).contains("needs two legs: add other-shard");
        assertThat(withCell(CELL.replace("= spread", "= momentum"), "--strategy DIR/own.jar"))
                .isEqualTo(2);
        assertThat(output).contains("own.jar is not used");
        assertThat(withCell(CELL.replace("USDM", "SPOT"), "--strategy DIR/own.jar"))
                .isEqualTo(2);
        assertThat(output).contains("the cell trades BTCUSDT (BINANCE_SPOT)");
        assertThat(withCell(CELL.replace("cell {", "cell { unused = 1"), "--strategy DIR/own.jar"))
                .isEqualTo(2);
        assertThat(output).contains("cell.unused").doesNotContain("cell.wide");
    }

    @Test
    void shouldRunATwoLegStrategyInTheOrderOfTheSymbols() {
        assertThat(backtest("--strategy DIR/own.jar:spread --symbol LTCUSDT,BTCUSDT"))
                .as(output)
                .isZero();
        assertThat(trades()).as(output).containsExactlyInAnyOrder("LTCUSDT long", "BTCUSDT short");
    }

    @Test
    void shouldRefuseTwoLegsOnAnotherNumberOfInstruments() {
        assertThat(backtest("--strategy DIR/own.jar:spread")).isEqualTo(2);
        assertThat(output).contains("the data has 3", "--symbol FIRST,SECOND");
        assertThat(backtest("--strategy DIR/own.jar:spread --symbol BTCUSDT")).isEqualTo(2);
        assertThat(output).contains("the data has 1");
        assertThat(backtest("--strategy DIR/own.jar:spread --symbol BTCUSDT --legs 1"))
                .isEqualTo(2);
        assertThat(output).contains("needs two legs");
    }

    @Test
    void shouldRunACopyOfAOneLegStrategyOnEachInstrumentWithItsOwnReasons() {
        assertThat(backtest("--strategy DIR/own.jar:slow --symbol BTCUSDT,ETHUSDT"))
                .as(output)
                .isZero();
        assertThat(trades()).containsExactly("BTCUSDT long", "ETHUSDT long");
        assertThat(output).contains("\"entryReason\":\"=1+shard 0\"", "\"entryReason\":\"=1+shard 1\"");
    }

    @Test
    void shouldNoteHowLongIndicatorsWereNotReady() {
        backtest("--strategy DIR/own.jar:slow --from 2024-01-05");
        assertThat(output).contains("\"entry\":\"2024-01-07T0", "not ready during the first 2 d", "--warm-up ");
        backtest("--strategy DIR/own.jar:slow --from 2024-01-05 --warm-up 1d");
        assertThat(output).contains("\"entry\":\"2024-01-06T0", "not ready during the first 1 d");
        assertThat(backtest("--strategy DIR/own.jar:slow --from 2024-01-10")).isEqualTo(1);
        assertThat(output).contains("3 indicators were not ready at any time");
    }

    /** The strategy wants to buy from 3 January on. */
    @Test
    void shouldWarmUpWithoutTrading() {
        assertThat(backtest("--strategy DIR/own.jar:slow --symbol BTCUSDT --from 2024-01-05 --warm-up 30d"))
                .isZero();
        assertThat(output)
                .contains("\"from\":\"2024-01-05T00:00:00Z\"", "\"entry\":\"2024-01-05T00:00:00.", "\"wanted\":1,")
                .contains("\"days\":[{\"from\":\"2024-01-05\"", "\"whyNot\":[]")
                .as("2240 / 2096")
                .contains("\"buyAndHoldPart\":0.0687")
                .doesNotContain("not ready");
    }

    /** The candle that ends at --to belongs to the test, so its close of 2120 is the last price. */
    @Test
    void shouldValuePositionsAtTheCloseThatEndsTheTest() {
        assertThat(backtest("--strategy DIR/own.jar:slow --symbol BTCUSDT --to 2024-01-06"))
                .isZero();
        assertThat(output)
                .contains("\"to\":\"2024-01-06T00:00:00Z\"", "\"exitPrice\":2120")
                .doesNotContain("{\"from\":\"2024-01-06\"");
        assertThat(backtest("--strategy DIR/own.jar:slow --to 2024-01-03"))
                .as("no order on that close")
                .isEqualTo(1);
    }

    @Test
    void shouldWarmUpOnTheBeginningOfTheDataWithoutFrom() {
        assertThat(backtest("--strategy DIR/own.jar:slow --warm-up 5d")).isZero();
        assertThat(output).contains("\"entry\":\"2024-01-06T0");
        assertThat(backtest("--strategy DIR/own.jar:slow --warm-up 50d")).isEqualTo(1);
        assertThat(output).contains("the data ends during the warm-up");
        assertThat(backtest("--strategy DIR/own.jar:slow --from 2023-06-01 --warm-up 5d"))
                .isZero();
        assertThat(output).contains("--warm-up had no effect");
        assertThat(backtest("--strategy DIR/own.jar:slow --warm-up 30")).isEqualTo(2);
        assertThat(output).contains("'30' is not a valid duration");
    }
}
